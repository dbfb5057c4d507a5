import type { RunPlayer } from '../../../app/run/run-player.ts';
import { NOT_LOADED_CAPTION } from '../../../app/sandbox/captions/notices.ts';
import {
  matchesQuorum,
  QUORUM_OPTIONS,
  withQuorum,
} from '../../../app/sandbox/quorum/quorum-rules.ts';
import type { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import type { MenuItem } from '../../frame/menu/menu.ts';

/** Opens the menu by the main button, which lists `items` and then the quorum rules. */
export function openMoreMenu(
  player: RunPlayer,
  { controls, notice }: SandboxPresenter,
  button: HTMLElement,
  items: readonly MenuItem[],
): void {
  const listRules = (): MenuItem[] =>
    QUORUM_OPTIONS.map(([label, rule]) => ({
      label: `Quorum ${label}`,
      isChecked: matchesQuorum(player.run().scenario.config, rule),
      run: () => void controls.replaceRun(withQuorum(player.run(), rule)),
    }));
  import('../../frame/menu/menu.ts').then(
    ({ openMenu }) =>
      openMenu(player, button, () => ({ items: [...items, ...listRules()], more: [] })),
    () => notice.show(NOT_LOADED_CAPTION),
  );
}
