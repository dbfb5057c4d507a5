import { isMove, neighbour } from '../scene/drawing/neighbour.ts';
import type { Spot, ThingRef } from '../scene/drawing/picture.ts';
import { button, element } from './dom.ts';
import styles from './picture.module.css';

export interface SpotActs<S extends Spot> {
  /** Does what pressing it does; what cannot be done now does not come here. */
  press(spot: S): void;
  /** Opens everything that can be done to a thing. */
  openMenu(subject: ThingRef): void;
}

/** The buttons over a picture: for fingers, keyboards, voices and screen readers alike. */
export class SpotButtons<S extends Spot> {
  readonly root = element('div', styles['buttons']);
  readonly #acts: SpotActs<S>;
  readonly #buttons = new Map<string, HTMLButtonElement>();
  /** Why what was pressed cannot be done now, beside it. */
  readonly #refusal = element('p', styles['refusal']);
  #refused = '';
  #spots: readonly S[] = [];
  /** Somebody has turned to the picture. */
  #isAwake = false;

  constructor(container: HTMLElement, acts: SpotActs<S>) {
    this.#acts = acts;
    const { root } = this;
    root.hidden = true;
    root.role = 'group';
    root.ariaLabel = 'Cluster';
    this.#refusal.role = 'status';
    root.append(this.#refusal);
    root.addEventListener('contextmenu', (event) => {
      const stands = this.#spotOf(event.target)?.stands;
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

  #spotOf(target: EventTarget | null): S | undefined {
    return this.#spots.find(({ id }) => this.#buttons.get(id) === target);
  }

  /** Arrow keys go on to the nearest button that way. */
  #go(event: KeyboardEvent): void {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    const from = this.#spotOf(target);
    if (!from || !isMove(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    const next = neighbour(this.#spots, from, key, (spot) => spot);
    if (next) this.#buttons.get(next.id)?.focus();
  }

  press(spot: S): void {
    this.#refuse(spot);
    if (!this.#refused) this.#acts.press(spot);
  }

  /** Tells why something cannot be done, for as long as that is so. */
  #refuse(spot?: S): void {
    const why = spot?.action?.reason ?? '';
    this.#refused = why && (spot?.id ?? '');
    if (this.#refusal.textContent === why) return;
    this.#refusal.textContent = why;
    if (spot) this.#refusal.style.cssText = `--x:${spot.x + spot.w / 2}px;top:${spot.y + spot.h}px`;
  }

  show(spots: readonly S[]): void {
    // Even to hide what is hidden has the page's styles computed anew.
    if (spots === this.#spots || spots.length + this.#spots.length === 0) return;
    this.#spots = spots;
    this.#put();
  }

  #put(): void {
    if (this.#refused) this.#refuse(this.#spots.find(({ id }) => id === this.#refused));
    const shown = this.#spots.filter(({ comesLater }) => this.#isAwake || !comesLater);
    this.root.hidden = shown.length === 0;
    for (const spot of shown) label(this.#buttonOf(spot), spot);
    for (const [id, made] of this.#buttons) {
      if (shown.some((spot) => spot.id === id)) continue;
      made.remove();
      this.#buttons.delete(id);
    }
  }

  #buttonOf({ id, stands }: S): HTMLButtonElement {
    const known = this.#buttons.get(id);
    if (known) return known;
    const press = (): void => {
      const spot = this.#spotOf(made);
      if (spot) this.press(spot);
    };
    const made = button(styles['spot'], press, element('span', undefined));
    if (stands) Object.assign(made.dataset, { target: stands.id, kind: stands.kind });
    this.#buttons.set(id, made);
    this.root.append(made);
    return made;
  }
}

function label(made: HTMLButtonElement, { name, action, x, y, w, h }: Spot): void {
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
