import { describe, expect, it } from 'vitest';
import { CHAPTERS } from '../chapters/chapters.ts';
import { PUZZLES } from '../puzzles/puzzles.ts';
import { chaptersWithPuzzles, describeChaptersLength, PUZZLES_CHAPTER } from './contents.ts';

describe('the table of contents', () => {
  it('lists every chapter in the order of the course, and then the puzzles', () => {
    const order = chaptersWithPuzzles(CHAPTERS);
    expect(new Set(order)).toEqual(new Set([...CHAPTERS, PUZZLES_CHAPTER]));
    expect(order.slice(0, 3).map(({ id }) => id)).toEqual(['s01', 's03', 's08']);
    expect(order.at(-1)).toBe(PUZZLES_CHAPTER);
  });

  it('states the number of chapters, minutes and puzzles', () => {
    const [first, second] = CHAPTERS;
    const minutes = first!.minutes + second!.minutes;
    expect(describeChaptersLength([first!, second!])).toBe(
      `2 chapters (about ${minutes} minutes) and ${PUZZLES.length} puzzles`,
    );
  });
});
