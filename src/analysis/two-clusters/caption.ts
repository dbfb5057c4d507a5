/** What all captions of the two clusters have in common. */
import type { MysqlModel } from './model.ts';

export interface BothCaption {
  readonly id: string;
  readonly headline: string;
  readonly detail: string;
  /** False if the answer to the user's latest action matters more. */
  readonly isNews: boolean;
}

export const caption = (
  id: string,
  headline: string,
  detail: string,
  isNews = true,
): BothCaption => ({
  isNews,
  id: `compare.${id}`,
  headline,
  detail,
});

export const disksInUse = ({ zones }: MysqlModel) =>
  zones.flatMap(({ disks, isStale }) => (isStale ? [] : disks));
