/** The page's one React root. The app, an embed and a saved page each render their own tree into it. */
import { Fragment, type PropsWithChildren, type ReactNode, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { useStore } from 'zustand';
import { flushPrintUpdatesWith } from '../../graphics/host/printing.ts';
import { overlays } from './overlays.ts';
import { LooseProgress } from './progress.tsx';

/** Adds what can appear on any screen, and before there is one. */
export const Root = ({ children }: PropsWithChildren) => (
  <>
    {children}
    <LooseProgress />
    <Overlays />
  </>
);

const Overlays = () =>
  Object.entries(useStore(overlays)).map(([name, overlay]) => (
    <Fragment key={name}>{overlay}</Fragment>
  ));

export function rootElement(): HTMLElement {
  const element = document.getElementById('root');
  if (!element) throw new Error('The page has no element with the ID "root".');
  return element;
}

let root: ReturnType<typeof createRoot> | undefined;

/** Renders synchronously, so that the caller can replace what was on screen without a gap. */
export function renderRoot(tree: ReactNode): void {
  flushPrintUpdatesWith(flushSync);
  root ??= createRoot(rootElement());
  flushSync(() =>
    root?.render(
      <StrictMode>
        <Root>{tree}</Root>
      </StrictMode>,
    ),
  );
}
