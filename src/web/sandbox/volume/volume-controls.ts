/**
 * Places the size switch and the group picker, which take no height from the picture. Both stand in
 * the header. A narrow header has space for only one, so the switch then joins the strip's links.
 */
import { hasTiles } from '../../../analysis/cluster-model/tiles/has-tiles.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { databaseSizeOf } from '../../../app/run/database-size.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { blockingGroupId } from '../../../status/cluster/status-group.ts';
import type { SandboxBar } from '../bar/sandbox-bar.ts';
import type { PageShell } from '../page-shell.ts';
import type { SandboxPresenter } from '../sandbox-presenter.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { type GroupChoices, GroupPicker } from './group-picker.ts';
import { SizeSwitch } from './size-switch.ts';
import styles from './volume.module.css';

const NARROW_QUERY = matchMedia('(width < 600px)');

interface Page extends GroupChoices {
  readonly playerHandle: PlayerHandle;
  readonly presenter: SandboxPresenter;
  readonly bar: SandboxBar;
  readonly hasTools: boolean;
}

export class VolumeControls {
  readonly #inHeader = createElement('div', styles['controls']);
  readonly #page: Page;
  readonly #picker: GroupPicker;
  /** Null in an embed and in a saved run, which show one run. */
  readonly #switch: SizeSwitch | null;

  constructor(page: Page, { header, openSize, isEmbedded }: PageShell) {
    this.#page = page;
    this.#picker = new GroupPicker(page, isEmbedded);
    this.#switch =
      openSize && !isEmbedded
        ? new SizeSwitch(async (size) => {
            // If the tiles cannot be loaded, the caption says so and the run stays.
            if (size === '10 GB' || (await page.presenter.loader.load())) openSize(size);
          })
        : null;
    header.root.insertBefore(this.#inHeader, header.root.querySelector('[data-questions]'));
  }

  render({ steps, moment }: SandboxScreen): void {
    const { playerHandle, bar, hasTools } = this.#page;
    const run = playerHandle.player.run();
    const isNarrow = NARROW_QUERY.matches;
    // A tour and the tools have their own controls, and a narrow header must name the steps.
    const hasSpace = !bar.root.hidden && !hasTools && !(steps && isNarrow);
    const hasPicker = hasSpace && hasTiles(run.scenario.config);
    const size = hasSpace && !steps ? databaseSizeOf(run) : null;
    const { view, group } = moment;
    if (hasPicker) this.#picker.render(view.groups.length, blockingGroupId(view) ?? group.id);
    if (!hasPicker) this.#picker.root.remove();
    else if (!this.#picker.root.parentNode) this.#inHeader.prepend(this.#picker.root);
    this.#switch?.render(size, isNarrow ? bar.playback.strip : this.#inHeader);
  }
}
