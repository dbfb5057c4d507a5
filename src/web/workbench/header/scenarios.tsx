import { Dialog } from '../../kit/dialog.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { ScenarioList } from './scenario-list.tsx';

/** Shows the scenario list in a dialog, for screens too narrow for the scenario button. */
export function ScenariosDialog() {
  const { store } = usePage();
  return (
    <Dialog title="Scenarios">
      <ScenarioList close={() => store.getState().openDialog(null)} />
    </Dialog>
  );
}
