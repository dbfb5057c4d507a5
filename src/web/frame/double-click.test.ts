import { expect, it } from 'vitest';
import { guardDoubleClicks } from './double-click.ts';

/** Clicks a button that takes the next label on each press. Returns the labels that were pressed. */
function click(labels: readonly string[], clickCounts: readonly number[]): readonly string[] {
  const button = new EventTarget();
  const pressed: string[] = [];
  const label = (): string => labels[pressed.length]!;
  guardDoubleClicks(button, label);
  button.addEventListener('click', () => pressed.push(label()));
  for (const detail of clickCounts)
    for (const type of detail === 0 ? ['click'] : ['mousedown', 'click'])
      button.dispatchEvent(Object.assign(new Event(type), { detail }));
  return pressed;
}

it('ignores the second half of a double click on a button that has changed', () => {
  expect(click(['Next', 'Reveal'], [1, 2])).toEqual(['Next']);
});

it('ignores a double click that began on the previous screen', () => {
  expect(click(['Reveal'], [2])).toEqual([]);
});

it('takes every fast click on an unchanged button', () => {
  expect(click(['Next', 'Next', 'Next'], [1, 2, 3])).toHaveLength(3);
});

it.each([
  ['a separate click', [1, 1]],
  ['a third click', [1, 2, 3]],
  ['a key press', [1, 2, 0]],
])('takes %s on a button that has changed', (_, clickCounts) => {
  expect(click(['Next', 'Reveal'], clickCounts)).toEqual(['Next', 'Reveal']);
});
