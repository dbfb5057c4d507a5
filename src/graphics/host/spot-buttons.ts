import { findNearestInDirection, isMove } from '../scene/drawing/neighbour.ts';
import type { EntityRef, HitTarget } from '../scene/drawing/picture.ts';
import { button, element } from './dom.ts';
import styles from './picture.module.css';

export interface HitTargetHandlers<S extends HitTarget> {
  /** Does what pressing it does; what cannot be done now does not come here. */
  press(hitTarget: S): void;
  /** Opens everything that can be done to a thing. */
  openMenu(subject: EntityRef): void;
}

/** The buttons over a picture: for fingers, keyboards, voices and screen readers alike. */
export class HitTargetButtons<S extends HitTarget> {
  readonly root = element('div', styles['buttons']);
  readonly #acts: HitTargetHandlers<S>;
  readonly #buttons = new Map<string, HTMLButtonElement>();
  /** Why what was pressed cannot be done now, beside it. */
  readonly #refusal = element('p', styles['refusal']);
  #refused = '';
  #targets: readonly S[] = [];
  /** Somebody has turned to the picture. */
  #isAwake = false;

  constructor(container: HTMLElement, acts: HitTargetHandlers<S>) {
    this.#acts = acts;
    const { root } = this;
    root.hidden = true;
    root.role = 'group';
    root.ariaLabel = 'Cluster';
    this.#refusal.role = 'status';
    root.append(this.#refusal);
    root.addEventListener('contextmenu', (event) => {
      const stands = this.#targetOf(event.target)?.entity;
      if (!stands) return;
      event.preventDefault();
      acts.openMenu(stands);
    });
    root.addEventListener('keydown', (event) => this.#go(event));
    root.addEventListener('focusout', () => this.#refuse());
    const wake = (): void => {
      container.dataset['awake'] = '';
      this.#isAwake = true;
      this.#put();
    };
    container.addEventListener('pointermove', wake, { once: true });
    // A press on the picture focuses what is around it: a button that came then would take its click away.
    root.addEventListener('focusin', wake, { once: true });
  }

  #targetOf(target: EventTarget | null): S | undefined {
    return this.#targets.find(({ id }) => this.#buttons.get(id) === target);
  }

  /** Arrow keys go on to the nearest button that way. */
  #go(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    const from = this.#targetOf(target);
    if (!from || !isMove(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    const next = findNearestInDirection(this.#targets, from, key, (hitTarget) => hitTarget);
    if (next) this.#buttons.get(next.id)?.focus();
  }

  press(hitTarget: S): void {
    this.#refuse(hitTarget);
    if (!this.#refused) this.#acts.press(hitTarget);
  }

  /** Tells why something cannot be done, for as long as that is so. */
  #refuse(hitTarget?: S): void {
    const why = hitTarget?.action?.reason ?? '';
    this.#refused = why && (hitTarget?.id ?? '');
    if (this.#refusal.textContent === why) return;
    this.#refusal.textContent = why;
    if (hitTarget)
      this.#refusal.style.cssText = `--x:${hitTarget.x + hitTarget.w / 2}px;top:${hitTarget.y + hitTarget.h}px`;
  }

  show(targets: readonly S[]): void {
    // Even to hide what is hidden has the page's styles computed anew.
    if (targets === this.#targets || targets.length + this.#targets.length === 0) return;
    this.#targets = targets;
    this.#put();
  }

  #put(): void {
    if (this.#refused) this.#refuse(this.#targets.find(({ id }) => id === this.#refused));
    const shown = this.#targets.filter(({ comesLater }) => this.#isAwake || !comesLater);
    this.root.hidden = shown.length === 0;
    for (const hitTarget of shown) label(this.#buttonOf(hitTarget), hitTarget);
    for (const [id, made] of this.#buttons) {
      if (shown.some((hitTarget) => hitTarget.id === id)) continue;
      made.remove();
      this.#buttons.delete(id);
    }
  }

  #buttonOf({ id, entity }: S): HTMLButtonElement {
    const existing = this.#buttons.get(id);
    if (existing) return existing;
    const press = (): void => {
      const hitTarget = this.#targetOf(made);
      if (hitTarget) this.press(hitTarget);
    };
    const made = button(styles['spot'], press, element('span', undefined));
    if (entity) Object.assign(made.dataset, { target: entity.id, kind: entity.kind });
    this.#buttons.set(id, made);
    this.root.append(made);
    return made;
  }
}

function label(made: HTMLButtonElement, { name, action, x, y, w, h }: HitTarget): void {
  const place = `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;
  const why = action?.reason ?? '';
  const cacheKey = `${name}${why}${place}`;
  if (made.dataset['said'] === cacheKey) return;
  made.dataset['said'] = cacheKey;
  made.style.cssText = place;
  made.dataset['tone'] = action ? (action.on ? 'mends' : 'kills') : 'tells';
  made.ariaLabel = name;
  made.ariaDescription = why;
  made.ariaDisabled = String(why !== '');
  const labelSpan = made.firstElementChild;
  if (labelSpan) labelSpan.textContent = name;
}
