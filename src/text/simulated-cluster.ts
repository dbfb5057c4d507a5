/** Stands above the summary of a run, for a reader who arrives by a link. */
export const SIMULATED_CLUSTER_LABEL = 'A simulated Amazon Aurora cluster';
