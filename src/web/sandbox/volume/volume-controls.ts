/** Puts the size switch in the app's header, and the group picker in an embed's. */
import { hasTiles } from '../../../analysis/cluster-model/tiles/has-tiles.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { databaseSizeOf } from '../../../app/run/database-size.ts';
import { blockingGroupId } from '../../../status/cluster/status-group.ts';
import type { SandboxBar } from '../bar/sandbox-bar.ts';
import type { PageShell } from '../page-shell.ts';
import type { SandboxPresenter } from '../sandbox-presenter.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { type GroupChoices, GroupPicker } from './group-picker.ts';
import { SizeSwitch } from './size-switch.ts';

interface Page extends GroupChoices {
  readonly playerHandle: PlayerHandle;
  readonly presenter: SandboxPresenter;
  readonly bar: SandboxBar;
}

export class VolumeControls {
  readonly #page: Page;
  readonly #picker: GroupPicker | null;
  readonly #header: HTMLElement;
  /** Null in an embed and in a saved run, which show one run. */
  readonly #switch: SizeSwitch | null;

  constructor(page: Page, { header, openSize, isEmbedded }: PageShell) {
    this.#page = page;
    this.#picker = isEmbedded ? new GroupPicker(page) : null;
    this.#header = header.root;
    this.#switch =
      openSize && !isEmbedded
        ? new SizeSwitch(async (size) => {
            // If the tiles cannot be loaded, the caption says so and the run stays.
            if (size === '10 GB' || (await page.presenter.loader.load())) openSize(size);
          })
        : null;
    if (this.#switch) header.root.querySelector('[data-questions]')?.before(this.#switch.root);
  }

  render({ steps, moment }: SandboxScreen): void {
    const { playerHandle, bar } = this.#page;
    const run = playerHandle.player.run();
    // A tour has its own controls, and during steps the header names them.
    this.#switch?.render(bar.root.hidden || steps ? null : databaseSizeOf(run));
    const picker = this.#picker;
    if (picker && !bar.root.hidden && hasTiles(run.scenario.config)) {
      picker.render(moment.view.groups.length, blockingGroupId(moment.view) ?? moment.group.id);
      if (!picker.root.parentNode) this.#header.append(picker.root);
    } else picker?.root.remove();
  }
}
