import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { PageContext, type PageServices } from '../kit/hooks/page.ts';
import { App } from './app.tsx';

/** Renders synchronously, so that the caller can replace what was on screen without a gap. */
export function mountApp(root: HTMLElement, page: PageServices, Root = App): void {
  flushSync(() =>
    createRoot(root).render(
      <StrictMode>
        <PageContext value={page}>
          <Root />
        </PageContext>
      </StrictMode>,
    ),
  );
}
