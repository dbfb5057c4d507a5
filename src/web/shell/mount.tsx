import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import type { AppServices } from '../../app/app.ts';
import { PageContext } from '../kit/hooks/page.ts';
import type { ViewExportRegistry } from '../kit/hooks/view-export.ts';
import type { PrerenderedPicture } from '../workbench/painting/cluster-picture.ts';
import { App } from './app.tsx';

/**
 * Replaces the skeleton with the React app. The app takes over the running canvas without
 * restarting it.
 */
export function mountWorkbench(
  root: HTMLElement,
  app: AppServices,
  picture: PrerenderedPicture,
  viewExports: ViewExportRegistry,
): void {
  const page = { ...app, picture, viewExports };
  createRoot(root).render(
    <StrictMode>
      <PageContext value={page}>
        <App />
      </PageContext>
    </StrictMode>,
  );
}
