import { hasTiles, openedGroupId, openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { Choice, type OpenedChoice, type OpenedValue } from '../../app/sandbox/opened-choice.ts';
import type { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import type { ClusterTarget } from '../../graphics/scene/cluster/display.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { PageShell } from './page-shell.ts';

interface Page {
  readonly playerHandle: PlayerHandle;
  readonly presenter: SandboxPresenter;
  readonly rendered: { getState(): SandboxScreen | null };
  readonly act: (act: Act) => void;
}

/** Handles clicks in the sandbox's picture, and keeps what the user has picked and opened there. */
export class PictureChoices {
  readonly opened: OpenedChoice;
  readonly picked: Choice<GroupId | null>;
  readonly #page: Page;
  readonly #shell: PageShell;

  constructor(page: Page, shell: PageShell, onPick: () => void) {
    this.#page = page;
    this.#shell = shell;
    this.opened = page.presenter.opened;
    this.picked = new Choice<GroupId | null>(null, onPick);
  }

  /** Applies the values from the store or from a link. */
  show(opened: OpenedValue, group: GroupId | null): void {
    this.opened.show(opened);
    this.picked.show(openedGroupId(opened) ?? group);
  }

  openMenu(subject: EntityRef): void {
    const { inspect, openMenu } = this.#shell;
    const { player } = this.#page.playerHandle;
    const lookInside = (id: string): void => this.open({ id });
    if (!inspect) openMenu(subject);
    else
      import('../frame/menu/machine-menu.ts').then(
        ({ openMachineMenu }) =>
          openMachineMenu(player, subject, {
            act: this.#page.act,
            lookInside,
            pickGroup: hasTiles(player.run().scenario.config) ? this.pick : undefined,
            inspect,
          }),
        // The app tries again, and reports code that cannot be loaded.
        () => openMenu(subject),
      );
  }

  /** An opened group is also the picked one, and stays picked after it has closed. */
  open(opened: OpenedValue): void {
    this.#page.presenter.open(opened);
    this.picked.choose(openedGroupId(opened) ?? this.picked.value);
  }

  /** While a group is open, the picked one takes its place. */
  pick = (group: GroupId | null): void => {
    // A step can open a group by itself.
    const isStepOpen =
      this.#page.rendered.getState()?.steps && this.#page.presenter.screen().model.map?.isOpen;
    if (isStepOpen || openedGroupId(this.opened.value) !== null)
      this.#page.presenter.open(group === null ? null : openGroup(group));
    this.picked.choose(group);
    this.#page.presenter.account?.closeSummary();
  };

  activate({ id, action, opens, lsn }: ClusterTarget): void {
    if (action?.act) this.#page.act(action.act);
    else if (opens !== undefined) this.open(opens);
    else if (lsn !== undefined) this.#page.presenter.controls.showRecordOrigin(id, lsn);
  }

  /** The link settings that pick and open the same things. */
  get linkUi(): LinkUiSettings {
    const { value: pg } = this.picked;
    return { ...this.opened.linkUi, ...(pg !== null && { pg }) };
  }
}
