import type { EntityRef, HitTarget } from '../scene/drawing/picture.ts';
import { findNearestInDirection, isArrowKey } from '../scene/drawing/spatial-navigation.ts';
import { createButton, createElement, getText, setText } from './dom.ts';
import styles from './picture.module.css';

export interface HitTargetHandlers<S extends HitTarget> {
  /** Called when an enabled target is clicked. */
  activate(hitTarget: S): void;
  /** Opens the action menu for an entity. */
  openMenu(entity: EntityRef): void;
}

/**
 * Overlays a diagram with one HTML button per hit target, so that it works with touch, keyboard,
 * voice control and screen readers.
 */
export class HitTargetButtons<S extends HitTarget> {
  readonly root = createElement('div', styles['buttons']);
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

  constructor(container: HTMLElement, handlers: HitTargetHandlers<S>) {
    this.#handlers = handlers;
    const { root } = this;
    root.hidden = true;
    root.role = 'group';
    root.ariaLabel = 'Cluster';
    this.#reasonTooltip.role = 'status';
    root.append(this.#reasonTooltip);
    root.addEventListener('contextmenu', (event) => {
      const entity = this.#targetOf(event.target)?.entity;
      if (!entity) return;
      event.preventDefault();
      handlers.openMenu(entity);
    });
    root.addEventListener('keydown', (event) => this.#moveFocus(event));
    root.addEventListener('focusout', () => this.#showDisabledReason());
    const onFirstInteraction = (): void => {
      container.dataset['interacted'] = '';
      this.#hasInteracted = true;
      this.#render();
    };
    container.addEventListener('pointermove', onFirstInteraction, { once: true });
    // Listen for focus on `root`, not on the container. A pointer press on the diagram focuses the
    // container, and a button created at that moment would intercept the click.
    root.addEventListener('focusin', onFirstInteraction, { once: true });
  }

  #targetOf(target: EventTarget | null): S | undefined {
    return this.#targets.find(({ id }) => this.#buttons.get(id) === target);
  }

  /** Moves the focus to the nearest button in the arrow key's direction. */
  #moveFocus(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    const from = this.#targetOf(target);
    if (!from || !isArrowKey(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    const next = findNearestInDirection(this.#targets, from, key, (hitTarget) => hitTarget);
    if (next) this.#buttons.get(next.id)?.focus();
  }

  activate(hitTarget: S): void {
    this.#showDisabledReason(hitTarget);
    if (!this.#rejectedId) this.#handlers.activate(hitTarget);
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
    if (targets === this.#targets) return;
    this.#targets = targets;
    this.#render();
  }

  #render(): void {
    if (this.#rejectedId)
      this.#showDisabledReason(this.#targets.find(({ id }) => id === this.#rejectedId));
    const visible = this.#targets.filter(({ isDeferred }) => this.#hasInteracted || !isDeferred);
    // Unlike assigning `hidden`, this does not invalidate styles if nothing changes.
    this.root.toggleAttribute('hidden', visible.length === 0);
    for (const hitTarget of visible) updateButton(this.#ensureButton(hitTarget), hitTarget);
    for (const [id, node] of this.#buttons) {
      if (visible.some((hitTarget) => hitTarget.id === id)) continue;
      node.remove();
      this.#buttons.delete(id);
    }
  }

  #ensureButton({ id, entity }: S): HTMLButtonElement {
    const existing = this.#buttons.get(id);
    if (existing) return existing;
    const onClick = (): void => {
      const hitTarget = this.#targetOf(node);
      if (hitTarget) this.activate(hitTarget);
    };
    const node = createButton(styles['target'], onClick, createElement('span', undefined));
    if (entity) Object.assign(node.dataset, { target: entity.id, kind: entity.kind });
    this.#buttons.set(id, node);
    this.root.append(node);
    return node;
  }
}

function updateButton(node: HTMLButtonElement, { name, action, x, y, w, h }: HitTarget): void {
  const css = `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;
  const reason = action?.reason ?? '';
  const cacheKey = `${name}${reason}${css}`;
  if (node.dataset['rendered'] === cacheKey) return;
  node.dataset['rendered'] = cacheKey;
  node.style.cssText = css;
  node.dataset['tone'] = action ? (action.on ? 'restore' : 'kill') : 'info';
  node.ariaLabel = name;
  node.ariaDescription = reason;
  node.ariaDisabled = String(reason !== '');
  const labelSpan = node.firstElementChild;
  if (labelSpan) setText(labelSpan, name);
}
