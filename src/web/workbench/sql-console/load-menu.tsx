import { Ellipsis } from 'lucide-react';
import { currentWorkload } from '../../../app/run/workload.ts';
import type { SqlSession } from '../../../app/store/app-store.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { formatNumber } from '../../../text/format.ts';
import { IconButton } from '../../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { Menu } from '../../kit/menu/menu.tsx';
import {
  CommandItem,
  MenuChoice,
  MenuItem,
  MenuLabel,
  MenuSeparator,
} from '../../kit/menu/menu-items.tsx';
import { useApplyAct } from '../hooks/use-run-action.ts';
import { EndpointItems } from './endpoint-choice.tsx';

/** The workload rates offered in the menu, in transactions per second. */
const TPS_OPTIONS = [20, 100, 400, 1_000, 4_000];

/** The maximum number of SQL sessions. More would be too many to follow. */
const MAX_SESSIONS = 4;

export function LoadOptionsMenu({ session }: { readonly session: SqlSession }) {
  const { store } = usePage();
  const canOpen = useAppState(({ sessions }) => sessions.length < MAX_SESSIONS);
  return (
    <Menu trigger={<IconButton label="Load and session options" icon={Ellipsis} />} region="panel">
      <EndpointItems session={session} />
      <MenuSeparator />
      <CommandItem id="write" />
      <CommandItem id="read" />
      <CommandItem id="burst" />
      <CommandItem id="workload" />
      <MenuSeparator />
      <WorkloadRateItems />
      {canOpen ? (
        <>
          <MenuSeparator />
          <MenuItem onSelect={() => store.getState().openSession(CLUSTER_ENDPOINT)}>
            Open another session
          </MenuItem>
        </>
      ) : null}
    </Menu>
  );
}

function WorkloadRateItems() {
  const { player } = usePage();
  const intervene = useApplyAct();
  useRunSummary((summary) => summary.interventions);
  const workload = currentWorkload(player);
  const { perSecond } = workload;
  const rates = TPS_OPTIONS.includes(perSecond) ? TPS_OPTIONS : [perSecond, ...TPS_OPTIONS];
  return (
    <MenuChoice
      aria-label="Transactions per second"
      options={rates.map((id) => ({ id, label: `${formatNumber(id)} transactions per second` }))}
      selected={perSecond}
      onChoose={(rate) => intervene({ op: 'workload', workload: { ...workload, perSecond: rate } })}
    >
      <MenuLabel>Steady load</MenuLabel>
    </MenuChoice>
  );
}
