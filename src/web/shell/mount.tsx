import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { flushPrintUpdatesWith } from '../../graphics/host/printing.ts';
import { PageContext } from '../kit/hooks/page.ts';
import { SandboxPageContext } from '../questions/sandbox-context.ts';
import { App } from './app.tsx';
import { submitFormsByScript } from './sandboxed-forms.ts';
import type { ShellServices } from './services.ts';

/** Renders synchronously, so that the caller can replace what was on screen without a gap. */
export function mountApp(root: HTMLElement, page: ShellServices, Root = App): void {
  flushPrintUpdatesWith(flushSync);
  submitFormsByScript();
  flushSync(() =>
    createRoot(root).render(
      <StrictMode>
        <PageContext value={page}>
          <SandboxPageContext value={page.sandboxPage}>
            <Root />
          </SandboxPageContext>
        </PageContext>
      </StrictMode>,
    ),
  );
}
