const TYPICAL = 'typically under 60 s';

/** How long AWS says that a failover to a read replica interrupts service. */
export const PUBLISHED_FAILOVER = {
  typical: TYPICAL,
  range: `${TYPICAL}, often under 30 s`,
  title: 'Aurora User Guide, “High availability”',
  url: 'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Concepts.AuroraHighAvailability.html',
} as const;

/** What a failover's time leaves out if its target has restarted, and there is no deployment. */
export const OMITTED_DNS = 'DNS (about 10 s)';

/** The steps of a real failover that a scenario without a deployment skips. */
export const OMITTED_FAILOVER_STEPS = 'restart and DNS delays';

export const PUBLISHED_FAILOVER_TEXT = `Real failovers are ${PUBLISHED_FAILOVER.range} (Aurora User Guide).`;

export const OMITTED_FAILOVER_TEXT = `This run omits ${OMITTED_FAILOVER_STEPS}.`;

/** Follows the time of a failover whose target has restarted, in a scenario without a deployment. */
export const DNS_DELAY_TEXT = 'DNS adds about 10 s.';

/** Follows the time of a failover in a scenario without a deployment. */
export const FAILOVER_TIME_CAVEAT = `${OMITTED_FAILOVER_TEXT} ${PUBLISHED_FAILOVER_TEXT}`;

/** Explains why a failover does not start immediately. */
export const FAILOVER_DELAY_TEXT =
  'Failover starts after a few seconds without heartbeats, in case the network is just slow.';
