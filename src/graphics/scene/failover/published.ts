/**
 * How long AWS says that a failover typically takes, in seconds: Aurora User Guide, “High
 * availability”, and Amazon RDS User Guide, “Multi-AZ DB instances”.
 */
export const PUBLISHED_FAILOVER_SECONDS = {
  aurora: { max: 60 },
  multiAz: { min: 60, max: 120 },
} as const;
