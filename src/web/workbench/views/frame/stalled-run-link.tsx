import type { StallReport } from '../../../../scenario/links/stall-link.ts';

/** A link to the experiment run that stalled, if there was one. */
export const StalledRunLink = ({ stall }: { readonly stall: StallReport | undefined }) =>
  stall ? <a href={stall.link}>Open the stalled run</a> : null;
