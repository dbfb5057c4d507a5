import { Ellipsis } from 'lucide-react';
import { currentWorkload } from '../../../app/run/workload.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { LoadOptionsMenu } from './load-menu.tsx';

/** Sends a single write without the user having to type SQL. */
export function SingleWriteButton() {
  const command = useCommand('write');
  useRunSummary((summary) => summary.view);
  const enabled = command.enabled();
  return (
    <Button
      shortcut={command.keys[0]}
      title={enabled === true ? command.title() : enabled}
      aria-disabled={enabled !== true}
      onClick={() => void command.run()}
    >
      Write
    </Button>
  );
}

/** Turns the built-in workload on or off. */
export function SteadyLoadToggle() {
  const { player } = usePage();
  const command = useCommand('workload');
  useRunSummary((summary) => summary.interventions);
  useRunSummary((summary) => summary.position);
  return (
    <Button
      shortcut={command.keys[0]}
      title={command.title()}
      aria-pressed={currentWorkload(player).on}
      onClick={() => void command.run()}
    >
      Steady load
    </Button>
  );
}

/** Opens the menu of less common load and session options. */
export const LoadOptionsButton = () => (
  <LoadOptionsMenu trigger={<IconButton label="Load and session options" icon={Ellipsis} />} />
);
