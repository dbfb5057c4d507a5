import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { currentWorkload } from '../../../app/run/workload.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { formatNumber } from '../../../text/format.ts';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import styles from '../../kit/menu/menu.module.css';
import { Menu } from '../../kit/menu/menu.tsx';
import { useApplyAct } from '../hooks/use-run-action.ts';

/** The workload rates offered in the menu, in transactions per second. */
const TPS_OPTIONS = [20, 100, 400, 1_000, 4_000];

/** The maximum number of SQL sessions. More would be too many to follow. */
const MAX_SESSIONS = 4;

/**
 * The menu for sending a read or a burst of writes, setting the workload rate, and opening another
 * session.
 */
export function LoadOptionsMenu({ trigger }: { readonly trigger: ReactElement }) {
  const { store } = usePage();
  const canOpen = useAppState(({ sessions }) => sessions.length < MAX_SESSIONS);
  return (
    <Menu trigger={trigger} region="panel">
      <CommandItem id="read" />
      <CommandItem id="burst" />
      <DropdownMenu.Separator className={styles['separator']} />
      <WorkloadRateItems />
      {canOpen ? (
        <>
          <DropdownMenu.Separator className={styles['separator']} />
          <DropdownMenu.Item
            className={styles['item']}
            onSelect={() => store.getState().openSession(CLUSTER_ENDPOINT)}
          >
            Open another session
          </DropdownMenu.Item>
        </>
      ) : null}
    </Menu>
  );
}

function CommandItem({ id }: { readonly id: string }) {
  const command = useCommand(id);
  useRunSummary((summary) => summary.view);
  const enabled = command.enabled();
  return (
    <DropdownMenu.Item
      className={styles['item']}
      title={enabled === true ? undefined : enabled}
      aria-disabled={enabled !== true}
      onSelect={() => void command.run()}
    >
      {command.title()}
      <span className={styles['keys']} translate="no" aria-hidden="true">
        {command.keys[0]}
      </span>
    </DropdownMenu.Item>
  );
}

function WorkloadRateItems() {
  const { player } = usePage();
  const intervene = useApplyAct();
  useRunSummary((summary) => summary.interventions);
  const workload = currentWorkload(player);
  const { perSecond } = workload;
  const options = TPS_OPTIONS.includes(perSecond) ? TPS_OPTIONS : [perSecond, ...TPS_OPTIONS];
  return (
    <DropdownMenu.RadioGroup
      aria-label="Transactions per second"
      value={String(perSecond)}
      onValueChange={(rate) =>
        intervene({ op: 'workload', workload: { ...workload, perSecond: Number(rate) } })
      }
    >
      <DropdownMenu.Label className={styles['label']}>Steady load</DropdownMenu.Label>
      {options.map((rate) => (
        <DropdownMenu.RadioItem key={rate} value={String(rate)} className={styles['item']}>
          {formatNumber(rate)} transactions per second
          <DropdownMenu.ItemIndicator className={styles['check']}>
            <Check aria-hidden="true" />
          </DropdownMenu.ItemIndicator>
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}
