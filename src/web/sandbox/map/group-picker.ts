import { openedGroupId, openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import type { Choice, OpenedValue } from '../../../app/sandbox/opened-choice.ts';
import { createButton, createElement, setText } from '../../../graphics/host/dom.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import styles from '../volume/volume.module.css';

export interface GroupChoices {
  readonly picked: Choice<GroupId | null>;
  readonly opened: Choice<OpenedValue>;
  pick(group: GroupId | null): void;
  open(opened: OpenedValue): void;
}

/** Picks a protection group among the tiles, and opens it or goes back. */
export class GroupPicker {
  readonly root = createElement('div', styles['group']);
  readonly #select = createElement('select', undefined, new Option('None'));
  readonly #toggle = createButton(undefined, () => this.#openOrClose());
  readonly #choices: GroupChoices;
  #groupToOpen: GroupId = 0;
  #drawnOpen: GroupId | null = null;

  constructor(page: HTMLElement, choices: GroupChoices, isEmbedded = false) {
    this.#choices = choices;
    const select = this.#select;
    select.ariaLabel = 'Protection group';
    select.addEventListener('change', () =>
      choices.pick(select.selectedIndex > 0 ? select.selectedIndex - 1 : null),
    );
    // An embed has no shortcuts, and the app's leave a form control's keys alone.
    (isEmbedded ? page : this.root).addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || !this.#isOpen()) return;
      event.stopPropagation();
      choices.open(null);
    });
    const label = createElement('span', undefined, 'Protection ');
    this.root.append(
      createElement(
        'label',
        undefined,
        createElement('span', styles['name'], label, 'group'),
        select,
      ),
      this.#toggle,
    );
  }

  #isOpen = (): boolean =>
    this.#drawnOpen !== null || openedGroupId(this.#choices.opened.value) !== null;

  #openOrClose(): void {
    if (this.#isOpen()) this.#choices.open(null);
    else this.#choices.open(openGroup(this.#groupToOpen));
  }

  /**
   * The volume can grow, and shrinks again when the user goes back in time. Without a pick, the button
   * opens `currentGroup`. A step can draw a group open that the user has not chosen.
   */
  render(groupCount: number, currentGroup: GroupId, drawnOpen: GroupId | null): void {
    this.#drawnOpen = drawnOpen;
    const select = this.#select;
    if (select.length > groupCount + 1) select.length = groupCount + 1;
    const added = new DocumentFragment();
    for (let id = select.length - 1; id < groupCount; id++) added.append(new Option(String(id)));
    select.append(added);
    const group = drawnOpen ?? this.#choices.picked.value;
    const index = group !== null && group < groupCount ? group + 1 : 0;
    // Setting the index would also reset a list that the user is browsing.
    if (select.selectedIndex !== index) select.selectedIndex = index;
    const action = this.#isOpen() ? 'Close' : 'Open';
    setText(this.#toggle, action);
    this.#groupToOpen = index > 0 ? index - 1 : currentGroup;
    this.#toggle.ariaLabel = `${action} ${index > 0 ? `group ${index - 1}` : 'the current group'}`;
  }
}
