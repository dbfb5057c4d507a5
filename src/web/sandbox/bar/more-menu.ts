import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { MenuItem } from '../../frame/menu/menu.ts';
import { NOT_LOADED_CAPTION } from '../captions/notices.ts';
import { matchesQuorum, QUORUM_OPTIONS, withQuorum } from '../quorum/quorum-rules.ts';
import type { SandboxPresenter } from '../sandbox-presenter.ts';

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
