/** Captions and the account word these caveats alike, so that a screen can state each once. */

export const REAL_LAUNCH = 'AWS takes minutes';
export const REPAIR_START = 'repair starts by itself';
export const LINK_SPEED = 'Gbit/s link';
export const OUR_FAILOVER_TIMES = 'failover times are our settings';
export const OUR_WAITS = 'waits are our setting';
export const OUR_TIMEOUTS = 'timeouts that we chose';
