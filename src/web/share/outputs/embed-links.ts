import { questionFragment } from '../../../app/store/navigation/question-fragment.ts';
import type { LinkSync } from '../../../app/url/link-sync.ts';
import { formatRoute, type Route } from '../../../app/url/route.ts';
import { isEmbeddableLesson } from '../../embed/embed-support.ts';
import { showsRun, showsSandbox } from './coverage.ts';

/** Returns the fragment that opens a route's lesson from its start, or null if it has none. */
function lessonStartOf(route: Route): string | null {
  if (route.kind === 'lesson' && route.practice)
    return formatRoute({ ...route, practice: { ...route.practice, answer: null, step: 0 } });
  if (route.kind === 'lesson' && route.screen.lesson === 'log')
    return formatRoute(route).replace(/&answer=[^&]*/, '');
  if (route.kind === 'invalid') return null;
  if (route.screen.kind === 'workbench')
    return isEmbeddableLesson(route) ? questionFragment('own') : null;
  const start: Route = { kind: 'lesson', screen: route.screen, isPresenting: false };
  return isEmbeddableLesson(start) ? formatRoute(start) : null;
}

/** Returns the link for each way to embed the screen, or null where the screen has no such part. */
export function embedLinks(
  links: LinkSync,
): Readonly<Record<'start' | 'moment' | 'run', string | null>> {
  const moment = links.currentLink({ title: '' });
  const route = links.currentRoute({ title: '' });
  const start = lessonStartOf(route);
  const include = { view: showsSandbox(route), rate: true, theme: false };
  return {
    start: start && links.linkTo(start),
    moment: isEmbeddableLesson(route) ? moment : null,
    run: showsRun(route) ? links.currentLink({ include }) : null,
  };
}
