import { validateTour } from '../../app/url/tour-route.ts';
import { restoreScreenName } from '../../lessons/released/restore.ts';
import { findLinkCandidates } from '../../scenario/links/extract-links.ts';
import { decodePayload } from '../../scenario/links/link-body.ts';
import { FORMAT_VERSION } from '../../scenario/links/versions.ts';
import { unpackTour } from '../../scenario/tours/tour-link.ts';

type UpdateNeed = 'certain' | 'possible' | null;

function updateNeedOfTour(body: string): UpdateNeed {
  if (Number.parseInt(body, 10) > FORMAT_VERSION) return 'certain';
  const tour = unpackTour(body);
  return tour.ok && !validateTour(tour.value).ok ? 'possible' : null;
}

function updateNeedOfFragment(fragment: string): UpdateNeed {
  const [, key, body = ''] = /^#(?:(q|ch|tour)=)?([^&]*)/.exec(fragment) ?? [];
  if (key === 'ch') return 'possible';
  if (key === 'q') return restoreScreenName(body) ? null : 'possible';
  if (key === 'tour') return updateNeedOfTour(body);
  if (Number(/^v(\d{1,6})\b/.exec(body)?.[1]) > FORMAT_VERSION) return 'certain';
  return decodePayload(body).ok ? 'possible' : null;
}

/**
 * Decides whether a link that was refused needs a newer release. Releases add presets, settings, acts
 * and lessons without a new format version, so that is possible for any link that arrived intact.
 */
export const updateNeedOf = (refusedLink: string): UpdateNeed =>
  findLinkCandidates(refusedLink).map(updateNeedOfFragment).find(Boolean) ?? null;
