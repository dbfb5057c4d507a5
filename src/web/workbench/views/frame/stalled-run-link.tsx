import type { StallReport } from '../../../../scenario/links/stall-link.ts';

/** Opens the run that stalled in an experiment. */
export const StalledRunLink = ({ stall }: { readonly stall: StallReport | undefined }) =>
  stall ? <a href={stall.link}>Open the stalled run</a> : null;
