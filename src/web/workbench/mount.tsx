import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { AppServices } from '../../app/app.ts';
import { App } from './app.tsx';
import type { Showing } from './hooks/offer.ts';
import { PageContext } from './hooks/page.ts';
import type { FirstPicture } from './painting/cluster-picture.ts';

/** Shows the whole page in place of its skeleton; the drawing moves into it and goes on. */
export function mount(
  root: HTMLElement,
  app: AppServices,
  picture: FirstPicture,
  showing: Showing,
): void {
  const page = { ...app, picture, showing };
  createRoot(root).render(
    <StrictMode>
      <PageContext value={page}>
        <App />
      </PageContext>
    </StrictMode>,
  );
}
