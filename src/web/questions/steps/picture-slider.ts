import { createElement } from '../../../graphics/host/dom.ts';
import type { PictureSlider } from '../../../graphics/scene/lesson-diagrams/diagram.ts';
import styles from './picture-slider.module.css';

/** Page Up and Page Down are left alone, because they step through the lesson. */
function valueForKey(key: string, { stops, value }: PictureSlider): number | undefined {
  if (key === 'ArrowRight' || key === 'ArrowUp') return stops.find((each) => each > value) ?? value;
  if (key === 'ArrowLeft' || key === 'ArrowDown')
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
}

/** Lays an invisible control over a slider that the picture draws, for pointers, keys and screen readers. */
export function createSliderControl(container: HTMLElement, { onInput, onDrag }: SliderListener) {
  const node = createElement('div', styles['slider']);
  Object.assign(node, { role: 'slider', tabIndex: 0 });
  let shown: PictureSlider | undefined;
  let draggedValue: number | undefined;

  function valueAt({ clientX }: PointerEvent): number | undefined {
    const { left, width } = node.getBoundingClientRect();
    return shown?.valueAt((clientX - left) / width);
  }

  function endDrag(): void {
    const value = draggedValue;
    draggedValue = undefined;
    if (value !== undefined) onInput(value);
  }

  node.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    node.setPointerCapture(event.pointerId);
    const value = valueAt(event);
    if (value !== undefined) onInput(value);
  });
  node.addEventListener('pointermove', (event) => {
    if (!node.hasPointerCapture(event.pointerId)) return;
    // The picture must not look for something under the pointer to explain.
    event.stopPropagation();
    const value = valueAt(event);
    if (!shown || value === undefined || value === shown.value) return;
    draggedValue = value;
    if (passesStop(shown, value)) onInput(value);
    else onDrag();
  });
  node.addEventListener('lostpointercapture', endDrag);
  node.addEventListener('keydown', (event) => {
    const value = shown && valueForKey(event.key, shown);
    if (value === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    draggedValue = undefined;
    onInput(value);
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
    const { box, label, stops, value, valueText } = slider;
    if (!before) container.append(node);
    if (box !== before?.box)
      node.style.cssText = `left:${box.x}px;top:${box.y}px;width:${box.w}px;height:${box.h}px`;
    if (value === before?.value && valueText === before.valueText) return;
    node.ariaLabel = label;
    node.ariaValueMin = `${stops[0]}`;
    node.ariaValueMax = `${stops.at(-1)}`;
    node.ariaValueNow = `${Math.round(value)}`;
    node.ariaValueText = valueText;
  }

  return { show, draggedValue: () => draggedValue };
}
