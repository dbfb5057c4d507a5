import { belongsToControl } from '../../app/browser/key-owner.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { bindDrag, fractionAt } from '../../graphics/host/drag.ts';
import type { PictureSlider } from '../../graphics/scene/lesson-diagrams/diagram.ts';

/** The invisible thumb can be taller than a track, and must neither take clicks nor scroll the page. */
const PLACEMENT = 'position:absolute;z-index:2;min-height:0;contain:paint';

/** The share of the window's height by which browsers scroll for these keys. */
const PAGE_SCROLLS: Readonly<Record<string, number>> = { PageUp: -0.875, PageDown: 0.875 };

/** After a drag, Page Up and Page Down step or scroll. A range input would take them for itself. */
function scrollByKey(event: KeyboardEvent): void {
  const pages = PAGE_SCROLLS[event.key];
  if (!pages || event.defaultPrevented) return;
  event.preventDefault();
  scrollBy(0, pages * innerHeight);
}

function valueForKey(key: string, slider: PictureSlider): number | undefined {
  const { value } = slider;
  const stops = (key in PAGE_SCROLLS && slider.majorStops) || slider.stops;
  if (['ArrowRight', 'ArrowUp', 'PageUp'].includes(key))
    return stops.find((each) => each > value) ?? value;
  if (['ArrowLeft', 'ArrowDown', 'PageDown'].includes(key))
    return stops.findLast((each) => each < value) ?? value;
  if (key === 'Home') return stops[0];
  return key === 'End' ? stops.at(-1) : undefined;
}

const passesStop = ({ stops, value }: PictureSlider, to: number): boolean =>
  stops.some((stop) => Math.min(value, to) < stop && stop <= Math.max(value, to));

interface SliderListener {
  /** The run must follow the value. */
  onInput(value: number): void;
  /** A drag has moved without passing a stop, so only the picture must follow. */
  onDrag(): void;
  /** True while the input must keep its value, although the drawn handle moves. */
  holdsValue?(input: Element): boolean;
}

/**
 * Lays an invisible range input over a slider that the picture draws. The input counts stops, so that
 * each step of a touch screen reader changes the picture.
 */
export function createSliderControl(
  container: HTMLElement,
  { onInput, onDrag, holdsValue }: SliderListener,
) {
  // Without a `step`, VoiceOver moves a slider by a share of its range, which can skip stops.
  const node = Object.assign(createElement('input', 'drawn-slider'), { type: 'range', step: '1' });
  node.dataset['keys'] = 'widget';
  let shown: PictureSlider | undefined;
  let rendered: PictureSlider | undefined;
  let draggedValue: number | undefined;

  const valueAt = (event: PointerEvent) => shown?.valueAt(fractionAt(node, event));

  function choose(value: number | undefined): void {
    draggedValue = undefined;
    if (value !== undefined) onInput(value);
  }

  function renderValue(slider: PictureSlider): void {
    rendered = slider;
    const { label, stops, value, valueText } = slider;
    node.max = `${stops.length - 1}`;
    node.value = `${stops.findLastIndex((stop) => stop <= value)}`;
    node.ariaLabel = label;
    node.ariaValueText = valueText;
  }

  bindDrag(node, {
    press: (event) => choose(valueAt(event)),
    move(event) {
      const value = valueAt(event);
      if (!shown || value === undefined || value === shown.value) return;
      draggedValue = value;
      if (passesStop(shown, value)) onInput(value);
      else onDrag();
    },
    end() {
      choose(draggedValue);
      // The input has followed the pointer on its own scale.
      if (shown) renderValue(shown);
    },
    input: () => choose(shown?.stops[node.valueAsNumber]),
  });
  node.addEventListener('keydown', (event) => {
    // This listener runs last, so that a slide deck around an embed still gets the key.
    if (event.key in PAGE_SCROLLS && !belongsToControl(event))
      return addEventListener('keydown', scrollByKey, { once: true });
    const value = shown && valueForKey(event.key, shown);
    if (value === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    choose(value);
  });

  /** Without a slider, the control is removed. */
  function show(slider: PictureSlider | undefined): void {
    const before = shown;
    shown = slider;
    if (!slider) {
      draggedValue = undefined;
      node.remove();
      return;
    }
    const { box, stops, value, valueText } = slider;
    if (!before) container.append(node);
    if (box !== before?.box)
      node.style.cssText = `${PLACEMENT};left:${box.x}px;top:${box.y}px;width:${box.w}px;height:${box.h}px`;
    if (holdsValue?.(node)) return;
    if (value !== rendered?.value || valueText !== rendered.valueText || stops !== rendered.stops)
      renderValue(slider);
  }

  return { show, draggedValue: () => draggedValue };
}
