import { fireEvent, render, screen } from '@testing-library/react';
import { useState } from 'react';
import { beforeEach, expect, it } from 'vitest';
import { guardAgainstStrayClicks } from './double-click.ts';

beforeEach(() => {
  const listeners = new AbortController();
  guardAgainstStrayClicks(listeners.signal);
  return () => listeners.abort();
});

interface ButtonOptions {
  readonly countsPresses?: boolean;
  /** True if each press puts another element in the button's place. */
  readonly isReplaced?: boolean;
}

interface ButtonProps extends ButtonOptions {
  readonly labels: readonly string[];
  readonly pressed: string[];
}

/** Takes the next label on each press. */
function Button({ labels, pressed, countsPresses, isReplaced }: ButtonProps) {
  const [index, setIndex] = useState(0);
  const label = labels[index] ?? '';
  return (
    <button
      key={isReplaced ? index : 0}
      type="button"
      data-counts-presses={countsPresses ? label : undefined}
      onClick={() => setIndex(pressed.push(label))}
    />
  );
}

/** Returns the labels that were pressed. */
function click(labels: readonly string[], clickCounts: readonly number[], options: ButtonOptions) {
  const pressed: string[] = [];
  render(<Button {...{ labels, pressed }} {...options} />);
  for (const detail of clickCounts) {
    if (detail > 0) fireEvent.mouseDown(screen.getByRole('button'), { detail });
    fireEvent.click(screen.getByRole('button'), { detail });
  }
  return pressed;
}

const COUNTING = { countsPresses: true };

it('presses a button once, however fast the clicks', () => {
  expect(click(['Run', 'Run', 'Run'], [1, 2, 3], {})).toEqual(['Run']);
});

it('takes every fast click on a button that counts presses', () => {
  expect(click(['Next', 'Next', 'Next'], [1, 2, 3], COUNTING)).toHaveLength(3);
});

it('ignores the second half of a double click on a button that has changed', () => {
  expect(click(['Next', 'Reveal'], [1, 2], COUNTING)).toEqual(['Next']);
});

it('ignores the second half of a double click on another button', () => {
  expect(click(['Next', 'Next'], [1, 2], { ...COUNTING, isReplaced: true })).toEqual(['Next']);
});

it('ignores a double click that began on the previous screen', () => {
  expect(click(['Reveal'], [2], COUNTING)).toEqual([]);
});

it.each([
  ['a separate click', [1, 1]],
  ['a third click', [1, 2, 3]],
  ['a key press', [1, 2, 0]],
])('takes %s on a button that has changed', (_, clickCounts) => {
  expect(click(['Next', 'Reveal'], clickCounts, COUNTING)).toEqual(['Next', 'Reveal']);
});

it.each([
  ['text', <p key="text">word</p>],
  ['a field', <input key="field" />],
])('leaves a double click on %s to the browser', (_, content) => {
  const element = render(content).container.firstElementChild!;
  fireEvent.mouseDown(element, { detail: 1 });
  expect(fireEvent.mouseDown(element, { detail: 2 })).toBe(true);
  expect(fireEvent.dblClick(element, { detail: 2 })).toBe(true);
});
