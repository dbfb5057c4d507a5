/** Lays a slider over the volume map's columns, and its buttons at the end of the title's line. */

import type { Opened } from '../../analysis/cluster/options.ts';
import { openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import { createMemo } from '../../base/memoize.ts';
import {
  createButton,
  createElement,
  createIcon,
  type DomIconName,
  setText,
} from '../../graphics/host/dom.ts';
import { bindDrag, fractionAt } from '../../graphics/host/drag.ts';
import { magnifyRect } from '../../graphics/scene/cluster/layout/magnify.ts';
import { columnOf, type DrawnMap, groupAt } from '../../graphics/scene/cluster/map/layout.ts';
import { describeColumn } from '../../graphics/scene/cluster/map/words.ts';
import type { Rect } from '../../graphics/scene/drawing/display-list.ts';
import { bottom, clamp } from '../../graphics/scene/drawing/geometry.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import styles from './map.module.css';

interface GroupActions {
  pick(group: GroupId | null): void;
  open(opened: Opened | null): void;
}

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  PageUp: 10,
  PageDown: -10,
  Home: -Infinity,
  End: Infinity,
};

/** A finger cannot hit the same narrow column twice. */
const SECOND_TAP_PX = 7;

const cssOf = ({ x, y, w, h }: Rect): string => `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;

const iconButton = (icon: DomIconName, ariaLabel: string, onClick: () => void) =>
  Object.assign(createButton(undefined, onClick, createIcon(icon)), { ariaLabel });

function countingPresses(button: HTMLElement): HTMLElement {
  button.toggleAttribute('data-counts-presses', true);
  return button;
}

export class MapControls {
  readonly #actions: GroupActions;
  readonly #slider = Object.assign(createElement('input', 'drawn-slider'), {
    type: 'range',
    step: '1',
    ariaLabel: 'Protection group',
  });
  readonly #toggle = createButton(undefined, () => this.#openOrClose());
  readonly #buttons = createElement(
    'div',
    undefined,
    iconButton('close', 'Pick no group', () => this.#clear()),
    countingPresses(iconButton('back', 'Previous group', () => this.#move(-1))),
    countingPresses(iconButton('next', 'Next group', () => this.#move(1))),
    this.#toggle,
  );
  readonly #root = createElement('div', styles['map'], this.#slider, this.#buttons);
  readonly #rendered = createMemo<void>();
  #map: DrawnMap | undefined;

  constructor(actions: GroupActions) {
    this.#actions = actions;
    this.#slider.dataset['keys'] = 'widget';
    this.#root.addEventListener('keydown', (event) => {
      if (event.altKey || event.ctrlKey || event.metaKey || !this.#handleKey(event)) return;
      event.preventDefault();
      event.stopPropagation();
    });
    // The input follows the pointer on its own scale, even after Escape has ended the drag.
    const showPick = (): void => {
      this.#slider.valueAsNumber = this.#map?.model.pickedGroup ?? 0;
    };
    this.#slider.addEventListener('change', showPick);
    let isSecondClick = false;
    bindDrag(this.#slider, {
      press: (event) => {
        isSecondClick = this.#isOnPicked(event);
        if (!isSecondClick) this.#pick(this.#groupUnder(event));
      },
      move: (event) => {
        isSecondClick &&= this.#isOnPicked(event);
        if (!isSecondClick) this.#pick(this.#groupUnder(event));
      },
      end: () => {
        if (isSecondClick && !this.#map?.model.isOpen) this.#openOrClose();
        isSecondClick = false;
        showPick();
      },
      input: () => this.#pick(this.#slider.valueAsNumber),
    });
  }

  #groupUnder(event: PointerEvent): GroupId {
    const layout = this.#map?.layout;
    return layout
      ? groupAt(layout, layout.lanes.x + fractionAt(this.#slider, event) * layout.lanes.w)
      : 0;
  }

  #isOnPicked(event: PointerEvent): boolean {
    if (!this.#map || this.#map.model.pickedGroup === null) return false;
    const { layout } = this.#map;
    const distancePx =
      columnOf(layout, this.#map.model.pickedGroup).x - columnOf(layout, this.#groupUnder(event)).x;
    return Math.abs(distancePx) <= (event.pointerType === 'touch' ? SECOND_TAP_PX : 0);
  }

  #pick(group: GroupId): void {
    if (!this.#map) return;
    const { groups, pickedGroup } = this.#map.model;
    const id = clamp(group, 0, groups.length - 1);
    if (id !== pickedGroup) this.#actions.pick(id);
  }

  /** Without a pick, steps to the right start at the first group, and steps to the left at the last. */
  #move(count: number): void {
    if (!this.#map) return;
    const { pickedGroup, groups } = this.#map.model;
    const start = count < 0 ? groups.length : count === 1 ? -1 : 0;
    this.#pick((pickedGroup ?? start) + count);
  }

  #clear(): void {
    // The focused button may be about to disappear.
    this.#slider.focus({ preventScroll: true });
    this.#actions.pick(null);
  }

  #openOrClose(): void {
    if (!this.#map) return;
    const { isOpen, pickedGroup, defaultGroup } = this.#map.model;
    this.#actions.open(isOpen ? null : openGroup(pickedGroup ?? defaultGroup));
  }

  /** Returns false if the key means nothing here. */
  #handleKey({ key, target }: KeyboardEvent): boolean {
    const { isOpen = false, pickedGroup = null } = this.#map?.model ?? {};
    const step = KEY_STEPS[key];
    if (key === 'Escape' && isOpen) this.#openOrClose();
    else if (key === 'Escape' && pickedGroup !== null) this.#clear();
    else if (target !== this.#slider) return false;
    else if (key === 'Enter') this.#openOrClose();
    else if (step) this.#move(step);
    else return false;
    return true;
  }

  #render({ model, layout, scale }: DrawnMap, valueText: string): void {
    const { groups, pickedGroup, isOpen } = model;
    const { lanes, title, foot } = layout;
    const h = bottom(foot) - lanes.y;
    this.#slider.style.cssText = cssOf(magnifyRect({ ...lanes, h }, scale));
    Object.assign(this.#slider, {
      max: groups.length - 1,
      value: pickedGroup ?? 0,
      ariaValueText: valueText,
    });
    this.#buttons.style.cssText = `${cssOf(magnifyRect(title, scale))};font-size:${13 * scale}px`;
    this.#buttons.toggleAttribute('data-picked', pickedGroup !== null);
    this.#buttons.toggleAttribute('data-open', isOpen);
    setText(
      this.#toggle,
      `${isOpen ? 'Close' : 'Open'} ${pickedGroup === null ? 'a group' : `group ${pickedGroup}`}`,
    );
  }

  /** Without a map, the controls are removed. */
  show(map: DrawnMap | undefined, drawing: HTMLElement): void {
    if (map === this.#map) return;
    this.#map = map;
    if (!map) return void this.#root.remove();
    if (!this.#root.parentNode) drawing.after(this.#root);
    const { model, layout } = map;
    const valueText =
      model.pickedGroup === null ? 'None' : describeColumn(model, model.pickedGroup);
    this.#rendered([layout, valueText, model.isOpen], () => this.#render(map, valueText));
  }
}
