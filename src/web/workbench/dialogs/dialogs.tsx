import type { ComponentType } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import type { DialogName } from '../../../app/store/app-store.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';

const DIALOGS: Readonly<Record<DialogName, ComponentType>> = {
  help: lazyComponent(async () => (await import('./help.tsx')).HelpDialog),
  settings: lazyComponent(async () => (await import('./settings.tsx')).SettingsDialog),
  scenario: lazyComponent(
    async () => (await import('../scenario-settings/scenario-settings.tsx')).ScenarioSettingsDialog,
  ),
  scenarios: lazyComponent(async () => (await import('../header/scenarios.tsx')).ScenariosDialog),
  share: lazyComponent(async () => (await import('../../share/share.tsx')).ShareDialog),
  about: lazyComponent(async () => (await import('./about.tsx')).AboutDialog),
  palette: lazyComponent(async () => (await import('./palette/palette.tsx')).PaletteDialog),
  chart: lazyComponent(
    async () => (await import('../inspector/statechart/full-chart-dialog.tsx')).FullChartDialog,
  ),
  import: lazyComponent(
    async () => (await import('../sql-console/import-dialog.tsx')).ImportDialog,
  ),
  encoding: lazyComponent(
    async () => (await import('../../kit/encoding/encoding-dialog.tsx')).EncodingDialog,
  ),
  'sql-preview': lazyComponent(
    async () => (await import('../sql-console/preview/preview-dialog.tsx')).SqlPreviewDialog,
  ),
  'raw-link': lazyComponent(async () => (await import('./raw-link.tsx')).RawLinkDialog),
};

/** Renders the open dialog, if any. Each dialog's code is loaded on first use. */
export function ActiveDialog() {
  const { store } = usePage();
  const name = useAppState((state) => state.dialog);
  if (!name) return null;
  const DialogComponent = DIALOGS[name];
  const onLoadError = (): void => {
    const { openDialog, toast } = store.getState();
    openDialog(null);
    toast('The dialog could not be opened. Reload the page and try again.', { tone: 'problem' });
  };
  return (
    <ErrorBoundary key={name} fallback={null} onError={onLoadError}>
      <DialogComponent />
    </ErrorBoundary>
  );
}
