import tour from '../docs/example-tour.json' with { type: 'json' };
import { formatTourFragment, packTour } from '../src/scenario/tours/tour-link.ts';

/** Returns the link to the docs' example tour, with any extra moments in front. */
export function exampleTourFragment(...links: readonly string[]): string {
  const moments = [...links.map((link) => ({ link, caption: '' })), ...tour.moments];
  const body = packTour({ ...tour, moments });
  if (body === null) throw new Error('The example tour does not fit in a link.');
  return formatTourFragment({ body, index: 0 });
}
