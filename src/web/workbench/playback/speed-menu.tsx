import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { PLAYBACK_RATES } from '../../../app/player/playback.ts';
import { formatRateDuration } from '../../kit/format.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import styles from '../../kit/menu/menu.module.css';
import { Menu } from '../../kit/menu/menu.tsx';
import { CommandToggleItems } from './toggle-items.tsx';

/** The menu for choosing the playback rate, in simulated time per wall-clock second. */
export function SpeedMenu({ trigger }: { readonly trigger: ReactElement }) {
  const { player } = usePage();
  const rateUs = useRunSummary((summary) => summary.rateUs);
  const slowBy = useRunSummary((summary) => summary.slowBy);
  const keys = { [PLAYBACK_RATES[0] ?? 0]: '<', [PLAYBACK_RATES.at(-1) ?? 0]: '>' };
  return (
    <Menu trigger={trigger} region="playback">
      <DropdownMenu.Label className={styles['label']}>Simulated time per second</DropdownMenu.Label>
      <DropdownMenu.RadioGroup
        value={String(rateUs)}
        onValueChange={(rate) => player.setRate(Number(rate))}
      >
        {PLAYBACK_RATES.map((rate) => (
          <DropdownMenu.RadioItem key={rate} value={String(rate)} className={styles['item']}>
            {formatRateDuration(rate)}
            <DropdownMenu.ItemIndicator className={styles['check']}>
              <Check aria-hidden="true" />
            </DropdownMenu.ItemIndicator>
            {rate === rateUs ? null : (
              <span className={styles['keys']} translate="no" aria-hidden="true">
                {keys[rate]}
              </span>
            )}
          </DropdownMenu.RadioItem>
        ))}
      </DropdownMenu.RadioGroup>
      <DropdownMenu.Separator className={styles['separator']} />
      <CommandToggleItems ids={['guided-pace']} />
      {slowBy < 1.5 ? null : (
        <DropdownMenu.Label className={styles['label']}>
          Running {Math.round(slowBy)}× slower than selected
        </DropdownMenu.Label>
      )}
    </Menu>
  );
}
