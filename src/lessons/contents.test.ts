import { describe, expect, it } from 'vitest';
import { chapterNumberOf } from './chapters/chapter-number.ts';
import { CHAPTERS } from './chapters/chapters.ts';
import { chaptersWithPuzzles, describeStoryLength, PUZZLES_CHAPTER } from './contents.ts';
import { PUZZLES } from './puzzles/puzzles.ts';

describe('the table of contents', () => {
  it('numbers the chapters consecutively, with the puzzles as chapter 15', () => {
    const order = chaptersWithPuzzles(CHAPTERS);
    expect(order.map(chapterNumberOf)).toEqual(Array.from({ length: 20 }, (_, i) => i));
    expect(order[15]).toBe(PUZZLES_CHAPTER);
  });

  it('states the number of chapters, minutes and puzzles', () => {
    const [first, second] = CHAPTERS;
    const minutes = first!.minutes + second!.minutes;
    expect(describeStoryLength([first!, second!])).toBe(
      `2 chapters (about ${minutes} minutes) and ${PUZZLES.length} puzzles`,
    );
  });
});
