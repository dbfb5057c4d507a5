/**
 * Places the size switch and the group picker, which take no height from the picture. Both stand in
 * the header. A narrow header has space for only one, so the switch then joins the strip's links.
 */
import { hasTiles } from '../../../analysis/cluster-model/tiles/has-tiles.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { databaseSizeOf } from '../../../app/run/database-size.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import type { SandboxBar } from '../bar/sandbox-bar.ts';
import type { CaptionBox } from '../caption-box.ts';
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
  readonly captionBox: CaptionBox;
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
    // A tour has its own controls, and a narrow header must say which steps are under way.
    const hasSpace = !bar.root.hidden && !(steps && isNarrow);
    if (hasSpace && hasTiles(run.scenario.config)) this.#showPicker(moment.view.groups.length);
    else this.#picker.root.remove();
    if (!this.#switch) return;
    const size = hasSpace && !hasTools && !steps ? databaseSizeOf(run) : null;
    const { root } = this.#switch;
    const parent = isNarrow ? bar.playback.strip : this.#inHeader;
    // Moving an element takes the focus from it.
    if (!size) root.remove();
    else if (root.parentElement !== parent) parent.append(root);
    this.#switch.render(size);
  }

  /** The tools fill the header, so the picker then joins the caption's links. */
  #showPicker(groupCount: number): void {
    const { root } = this.#picker;
    const parent = this.#page.hasTools ? this.#page.captionBox.linkRow : this.#inHeader;
    if (root.parentElement !== parent) parent.prepend(root);
    this.#picker.render(groupCount);
  }
}
