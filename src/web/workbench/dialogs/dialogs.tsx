import type { ComponentType } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import type { DialogName } from '../../../app/store/app-store.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';

const DIALOGS: Readonly<Record<DialogName, ComponentType>> = {
  help: loadedLater(async () => (await import('./help.tsx')).HelpDialog),
  settings: loadedLater(async () => (await import('./settings.tsx')).SettingsDialog),
  scenario: loadedLater(
    async () => (await import('../scenario-settings/scenario-settings.tsx')).ScenarioSettings,
  ),
  scenarios: loadedLater(async () => (await import('../header/scenarios.tsx')).ScenariosDialog),
  share: loadedLater(async () => (await import('./share/share.tsx')).ShareDialog),
  history: loadedLater(async () => (await import('./history.tsx')).HistoryDialog),
  about: loadedLater(async () => (await import('./about.tsx')).AboutDialog),
  palette: loadedLater(async () => (await import('./palette/palette.tsx')).PaletteDialog),
  chart: loadedLater(
    async () => (await import('../inspector/chart/whole-chart.tsx')).FullChartDialog,
  ),
  'raw-link': loadedLater(async () => (await import('./raw-link.tsx')).RawLinkDialog),
};

/** The dialog that is open, if any; its code comes when it is first asked for. */
export function Dialogs() {
  const { store } = usePage();
  const name = useApp((state) => state.dialog);
  if (!name) return null;
  const Open = DIALOGS[name];
  const giveUp = (): void => {
    const { openDialog, toast } = store.getState();
    openDialog(null);
    toast('The dialog could not be opened. Reload the page and try again.', { tone: 'problem' });
  };
  return (
    <ErrorBoundary key={name} fallback={null} onError={giveUp}>
      <Open />
    </ErrorBoundary>
  );
}
