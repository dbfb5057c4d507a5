import { partOf } from '../../lessons/course/outline.ts';
import { questionScreenTitle } from '../../lessons/course/question-text.ts';
import { storyPlace } from '../../lessons/course/story-place.ts';
import type { LessonName } from '../../lessons/names.ts';
import type { Place } from '../frame/place.ts';

/** Names a lesson for the header, as the contents do. A puzzle or an unlisted chapter has `ownTitle`. */
export function lessonPlace(name: LessonName, ownTitle = ''): Place {
  const title = questionScreenTitle(name) || ownTitle;
  if (name === 'answers') return { section: 'The story', title };
  const optional = partOf(name)?.exercises.includes(name) ? 'Try it' : 'Go deeper';
  return { section: storyPlace(name)?.section ?? optional, title };
}
