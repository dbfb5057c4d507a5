import { Ellipsis } from 'lucide-react';
import { currentWorkload } from '../../../app/run/workload.ts';
import { useCommand, usePage, useSummary } from '../hooks/page.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { OpensLater, openedLater } from '../kit/opens-later.tsx';

const SqlMore = openedLater(async () => (await import('./sql-more.tsx')).SqlMore);

/** One write without typing. */
export function WriteOne() {
  const command = useCommand('write');
  useSummary((summary) => summary.view);
  const enabled = command.enabled();
  return (
    <Button
      keys={command.keys[0]}
      title={enabled === true ? command.title() : enabled}
      aria-disabled={enabled !== true}
      onClick={() => void command.run()}
    >
      Write
    </Button>
  );
}

/** Applications that write and read by themselves. */
export function Steady() {
  const { player } = usePage();
  const command = useCommand('workload');
  useSummary((summary) => summary.interventions);
  useSummary((summary) => summary.position);
  return (
    <Button
      keys={command.keys[0]}
      title={command.title()}
      aria-pressed={currentWorkload(player).on}
      onClick={() => void command.run()}
    >
      Steady load
    </Button>
  );
}

/** What is wanted less often. */
export const More = () => (
  <OpensLater
    what={SqlMore}
    trigger={<IconButton label="Load and session options" icon={Ellipsis} aria-haspopup="menu" />}
  />
);
