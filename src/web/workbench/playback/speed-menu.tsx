import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { PLAYBACK_RATES } from '../../../app/player/playback.ts';
import { formatRateDuration } from '../../kit/format.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { Menu } from '../../kit/menu/menu.tsx';
import {
  CommandItem,
  MenuLabel,
  MenuRadioItem,
  MenuSeparator,
} from '../../kit/menu/menu-items.tsx';

/** The menu for choosing the playback rate, in simulated time per wall-clock second. */
export function SpeedMenu({ trigger }: { readonly trigger: ReactElement }) {
  const { player } = usePage().app;
  const rateUs = useRunSummary((summary) => summary.rateUs);
  const slowBy = useRunSummary((summary) => summary.slowBy);
  const keys = { [PLAYBACK_RATES[0] ?? 0]: '<', [PLAYBACK_RATES.at(-1) ?? 0]: '>' };
  return (
    <Menu trigger={trigger} region="playback">
      <MenuLabel>Simulated time per second</MenuLabel>
      <DropdownMenu.RadioGroup
        value={String(rateUs)}
        onValueChange={(rate) => player.setRate(Number(rate))}
      >
        {PLAYBACK_RATES.map((rate) => (
          <MenuRadioItem key={rate} value={String(rate)} keys={keys[rate]}>
            {formatRateDuration(rate)}
          </MenuRadioItem>
        ))}
      </DropdownMenu.RadioGroup>
      <MenuSeparator />
      <CommandItem id="guided-pace" isToggle />
      {slowBy < 1.5 ? null : (
        <MenuLabel>Running {Math.round(slowBy)}× slower than selected</MenuLabel>
      )}
    </Menu>
  );
}
