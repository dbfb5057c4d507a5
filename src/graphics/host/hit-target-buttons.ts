import { deepEqual } from '../../base/json-values.ts';
import type { ClusterTarget } from '../scene/cluster/display.ts';
import {
  elementBox,
  machineAt,
  menuIdUnder,
  navigationBox,
} from '../scene/cluster/menus/machine-buttons.ts';
import type { Point, Rect } from '../scene/drawing/display-list.ts';
import type { EntityRef, HitTarget } from '../scene/drawing/picture.ts';
import { findNearestInDirection, isArrowKey } from '../scene/drawing/spatial-navigation.ts';
import {
  createButton,
  createElement,
  createIcon,
  getText,
  setText,
  setTickingText,
} from './dom.ts';
import { isMagnifier } from './opening-targets.ts';
import styles from './picture.module.css';
import { hasTouchScreen } from './touch-use.ts';

export interface HitTargetHandlers<S extends HitTarget> {
  /** Called when an enabled target is clicked. */
  activate(hitTarget: S): void;
  openMenu(entity: EntityRef): void;
}

/**
 * Overlays a diagram with one HTML button per hit target, so that it works with touch, keyboard,
 * voice control and screen readers.
 */
export class HitTargetButtons<S extends HitTarget> {
  readonly root = createElement('div', undefined);
  /** Called with the targets that have a button. `tile-grid.ts` sets it, and loads with the tiles. */
  onRender: ((targets: readonly S[]) => void) | undefined;
  readonly #handlers: HitTargetHandlers<S>;
  readonly #buttons = new Map<string, HTMLButtonElement>();
  /** Shows why the clicked target is disabled. */
  readonly #reasonTooltip = createElement('p', styles['reason']);
  #rejectedId = '';
  #targets: readonly S[] = [];
  /**
   * True once the user has moved the pointer over the diagram or focused one of its buttons.
   * Deferred buttons are created only then.
   */
  #hasInteracted = false;
  /** A finger always sees the menus, and their buttons hold their icons. */
  readonly #showsMenus = hasTouchScreen();

  constructor(container: HTMLElement, handlers: HitTargetHandlers<S>) {
    this.#handlers = handlers;
    const { root } = this;
    root.hidden = true;
    root.role = 'group';
    root.ariaLabel = 'Cluster';
    this.#reasonTooltip.role = 'status';
    root.append(this.#reasonTooltip);
    root.addEventListener('contextmenu', (event) => {
      const entity = this.entityOf(event.target);
      if (!entity) return;
      event.preventDefault();
      handlers.openMenu(entity);
    });
    root.addEventListener('keydown', (event) => this.#moveFocus(event));
    root.addEventListener('focusout', () => this.#showDisabledReason());
    root.addEventListener('pointerover', (event) => this.#markMenu('data-hovered', event));
    root.addEventListener('focusin', (event) => this.#markMenu('data-focused', event));
    const onFirstInteraction = (): void => this.#addDeferredButtons();
    container.addEventListener('pointermove', onFirstInteraction, { once: true });
    // Listen for focus on `root`, not on the container. A pointer press on the diagram focuses the
    // container, and a button created at that moment would intercept the click.
    root.addEventListener('focusin', onFirstInteraction, { once: true });
  }

  #addDeferredButtons(): void {
    this.#hasInteracted = true;
    this.#render();
  }

  /** Marks the menu of the machine that last had the mouse or the focus, for the style sheet. */
  #markMenu(mark: string, event: Event): void {
    const target = this.targetOf(event.target);
    const menuId = target && menuIdUnder(target, this.#targets);
    for (const [id, node] of this.#buttons) node.toggleAttribute(mark, id === menuId);
  }

  targetOf(target: EventTarget | null): S | undefined {
    return this.#targets.find(({ id }) => this.#buttons.get(id) === target);
  }

  /** Returns the entity that a button stands for, or whose menu or magnifier it is. */
  entityOf(button: EventTarget | null): EntityRef | null {
    const target = this.targetOf(button);
    const owner = this.#targets.find(({ id }) => target?.id === `open:${id}`) ?? target;
    return owner?.menuOf ?? owner?.entity ?? null;
  }

  machineAt = (at: Point): S | undefined => machineAt(this.#targets, at);

  buttonOf = ({ id }: S): HTMLButtonElement | undefined => this.#buttons.get(id);

  /** While tiles and rows turn into each other, a pointer kills nothing. */
  setMoving(isMoving: boolean): void {
    this.root.toggleAttribute('data-moving', isMoving);
  }

  /** Moves the focus within a grid, or else to the nearest button in the arrow key's direction. */
  #moveFocus(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    const from = this.targetOf(target);
    if (!from || altKey || metaKey || shiftKey) return;
    const cell = from.gridKeys?.(this.#targets, from, key, ctrlKey);
    if (!cell && (!isArrowKey(key) || ctrlKey)) return;
    event.preventDefault();
    const boxOf = (hitTarget: S) => navigationBox(hitTarget, this.#targets);
    const focusable = this.#targets.filter(({ isPointerOnly }) => !isPointerOnly);
    const next = cell ?? findNearestInDirection(focusable, boxOf(from), key, boxOf);
    if (next) this.buttonOf(next)?.focus();
  }

  activate(hitTarget: S & ClusterTarget, click: MouseEvent): void {
    if (hitTarget.action && click.detail > 0 && this.root.hasAttribute('data-moving')) return;
    this.#showDisabledReason(hitTarget);
    if (hitTarget.menuOf) {
      // A menu is placed at its button, which a first tap on the canvas has not created yet.
      this.#addDeferredButtons();
      this.#handlers.openMenu(hitTarget.menuOf);
    } else if (!this.#rejectedId) this.#handlers.activate(hitTarget);
  }

  /**
   * Highlights the button that a click near a message goes to. CSS `:hover` could highlight
   * another one, because the buttons overlap.
   */
  pointAt(target: S | undefined): void {
    for (const [id, node] of this.#buttons) node.toggleAttribute('data-pointed', id === target?.id);
  }

  /** Shows why the target is disabled. Hides the tooltip if the target is enabled or absent. */
  #showDisabledReason(hitTarget?: S): void {
    const reason = hitTarget?.action?.reason ?? '';
    this.#rejectedId = reason && (hitTarget?.id ?? '');
    if (getText(this.#reasonTooltip) === reason) return;
    setText(this.#reasonTooltip, reason);
    if (hitTarget)
      this.#reasonTooltip.style.cssText = `--x:${hitTarget.x + hitTarget.w / 2}px;top:${hitTarget.y + hitTarget.h}px`;
  }

  show(targets: readonly S[]): void {
    // Every event brings a new list, but few change a button.
    const isSame = deepEqual(targets, this.#targets);
    this.#targets = targets;
    if (!isSame) this.#render();
  }

  #render(): void {
    if (this.#rejectedId)
      this.#showDisabledReason(this.#targets.find(({ id }) => id === this.#rejectedId));
    const needsAll =
      this.#hasInteracted || (this.#showsMenus && this.#targets.some(({ menuOf }) => menuOf));
    const visible = this.#targets.filter(({ isDeferred }) => needsAll || !isDeferred);
    // Unlike assigning `hidden`, this does not invalidate styles if nothing changes.
    this.root.toggleAttribute('hidden', visible.length === 0);
    const added = this.#updateButtons(visible);
    for (const [id, node] of this.#buttons) {
      if (visible.some((hitTarget) => hitTarget.id === id)) continue;
      if (node === document.activeElement) this.#passFocus(node, added);
      node.remove();
      this.#buttons.delete(id);
    }
    this.onRender?.(visible);
  }

  /** Keeps the tab order equal to the targets' order, with deferred ones last. Returns the first new button. */
  #updateButtons(targets: readonly S[]): HTMLButtonElement | undefined {
    let previous: Element = this.#reasonTooltip;
    let firstAdded: HTMLButtonElement | undefined;
    for (const hitTarget of targets) {
      const node = this.#buttons.get(hitTarget.id) ?? this.#createButton(hitTarget);
      updateButton(node, hitTarget, elementBox(hitTarget, targets));
      if (!node.parentNode) {
        if (mayInheritFocus(hitTarget)) firstAdded ??= node;
        if (hitTarget.isDeferred) this.root.append(node);
        else previous.after(node);
      }
      if (!hitTarget.isDeferred) previous = node;
    }
    return firstAdded;
  }

  /**
   * Moves the focus from a button that is about to go: to one that replaces it, or else to the one
   * before it, which for the inside of a machine is its magnifier. It skips the faults, because the
   * next Enter may still be meant for the button that went.
   */
  #passFocus(node: HTMLButtonElement, replacement: HTMLButtonElement | undefined): void {
    let next: Element | null = replacement ?? node;
    const isSafe = (target: S | undefined) => target && !target.isPointerOnly && !target.action;
    while (next && !isSafe(this.targetOf(next))) next = next.previousElementSibling;
    if (next instanceof HTMLElement) next.focus({ preventScroll: true });
  }

  #createButton(target: S): HTMLButtonElement {
    const { id, entity, menuOf, isPointerOnly } = target;
    const onClick = (click: MouseEvent): void => {
      const hitTarget = this.targetOf(node);
      if (hitTarget) this.activate(hitTarget, click);
    };
    const node = createButton(styles['target'], onClick, createElement('span', undefined));
    if (isMagnifier(target)) node.append(createIcon('magnifier'));
    if (isPointerOnly) Object.assign(node, { tabIndex: -1, ariaHidden: 'true' });
    if (entity) Object.assign(node.dataset, { target: entity.id, kind: entity.kind });
    if (menuOf) {
      node.append(createIcon('dots'));
      Object.assign(node, { ariaHasPopup: 'menu', ariaExpanded: 'false' });
      Object.assign(node.dataset, { menuOf: menuOf.id, menuKind: menuOf.kind });
    }
    this.#buttons.set(id, node);
    return node;
  }
}

/** Magnifiers, menus and the offer of a replica come back when a machine closes, but replace none of its own. */
const mayInheritFocus = (target: ClusterTarget): boolean =>
  !target.isPointerOnly && ['info', 'check'].includes(toneOf(target));

function toneOf(target: ClusterTarget): string {
  if (target.id.startsWith('drop:')) return 'drop';
  if (target.id.startsWith('add:')) return 'add';
  if (target.menuOf) return 'menu';
  if (target.action) return target.action.on ? 'restore' : 'kill';
  if (target.checkbox) return 'check';
  return isMagnifier(target) ? 'open' : 'info';
}

/** A tile's button holds its power icon. The button stays when its node becomes a row, which draws its own. */
function updateTile(node: HTMLButtonElement, { gridKeys, menuOf, iconAt }: ClusterTarget): void {
  node.toggleAttribute('data-tile', !!gridKeys);
  if (!gridKeys) node.tabIndex = 0;
  if (menuOf) return;
  node.querySelector('svg')?.remove();
  if (gridKeys && iconAt) node.append(createIcon('power'));
}

function updateButton(node: HTMLButtonElement, target: ClusterTarget, { x, y, w, h }: Rect): void {
  const { name, detail, action, opens, outlinedShare = 1, iconAt } = target;
  const icon = iconAt ? `--icon-x:${w * iconAt.x}px;--icon-y:${h * iconAt.y}px` : '';
  const css = `left:${x}px;top:${y}px;width:${w}px;height:${h}px;--whole:${target.w}px;--outlined:${h * outlinedShare}px;${icon}`;
  const reason = action?.reason ?? '';
  const cacheKey = `${name}${detail}${reason}${css}${target.checkbox?.isChecked}`;
  if (node.dataset['rendered'] === cacheKey) return;
  if (target.gridKeys || node.hasAttribute('data-tile')) updateTile(node, target);
  node.dataset['rendered'] = cacheKey;
  node.style.cssText = css;
  node.dataset['tone'] = toneOf(target);
  node.toggleAttribute('data-extended', w < target.w);
  node.toggleAttribute('data-ignores-touch', !!target.ignoresTouch);
  if (isMagnifier(target)) node.ariaExpanded = String(opens === null);
  if (target.checkbox)
    Object.assign(node, { role: 'checkbox', ariaChecked: String(target.checkbox.isChecked) });
  node.ariaLabel = detail ? `${name}, ${detail}` : name;
  node.ariaDescription = reason;
  node.ariaDisabled = String(reason !== '');
  const labelSpan = node.firstElementChild;
  if (labelSpan) setTickingText(labelSpan, name);
}
