import { openedGroupId, openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { Choice, type OpenedChoice, type OpenedValue } from './opened-choice.ts';
import type { SandboxPresenter } from './sandbox-presenter.ts';
import type { ShownState } from './shown-state.ts';

/** Keeps what the user has picked and opened in the sandbox's picture. */
export class PictureChoices {
  readonly opened: OpenedChoice;
  readonly picked: Choice<GroupId | null>;
  readonly #presenter: SandboxPresenter;
  readonly #state: { getState(): ShownState };

  constructor(presenter: SandboxPresenter, state: { getState(): ShownState }, onPick: () => void) {
    this.#presenter = presenter;
    this.#state = state;
    this.opened = presenter.opened;
    this.picked = new Choice<GroupId | null>(null, onPick);
  }

  /** Applies the values from the store or from a link. */
  show(opened: OpenedValue, group: GroupId | null): void {
    this.opened.show(opened);
    this.picked.show(openedGroupId(opened) ?? group);
  }

  /** An opened group is also the picked one, and stays picked after it has closed. */
  open = (opened: OpenedValue): void => {
    this.#presenter.open(opened);
    this.picked.choose(openedGroupId(opened) ?? this.picked.value);
  };

  /** While a group is open, the picked one takes its place. */
  pick = (group: GroupId | null): void => {
    // A step can open a group by itself.
    const isStepOpen =
      this.#state.getState().screen?.steps && this.#presenter.screen().model.map?.isOpen;
    if (isStepOpen || openedGroupId(this.opened.value) !== null)
      this.#presenter.open(group === null ? null : openGroup(group));
    this.picked.choose(group);
    this.#presenter.account?.closeSummary();
  };

  /** The link settings that pick and open the same things. */
  get linkUi(): LinkUiSettings {
    const { value: pg } = this.picked;
    return { ...this.opened.linkUi, ...(pg !== null && { pg }) };
  }
}
