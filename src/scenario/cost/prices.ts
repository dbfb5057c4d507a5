/** What AWS asks for: US dollars, but for a share and a number of days. */
export interface Prices {
  /** A GB of the volume for a month. */
  readonly storage: number;
  readonly optimizedStorage: number;
  /** A million reads and writes; I/O-Optimized includes them. */
  readonly ios: number;
  /** An hour of one instance. */
  readonly instance: number;
  /** What I/O-Optimized adds to that, in per cent. */
  readonly optimizedInstance: number;
  /** A GB of backup for a month, beyond what is free. */
  readonly backup: number;
  /** Days for which backups are kept. */
  readonly backupDays: number;
}

export type PriceName = keyof Prices;

interface SourcePage {
  readonly title: string;
  readonly url: string;
}

/** A price as AWS publishes it, and what may stand in its place. */
interface PublishedPrice {
  readonly value: number;
  readonly title: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** After the point. */
  readonly digits: number;
  readonly page: SourcePage;
}

const TOOLKIT_URL =
  'https://github.com/aws/agent-toolkit-for-aws/blob/main/skills/specialized-skills/database-skills/amazon-aurora-mysql/references';

const STORAGE_PAGE: SourcePage = {
  title: 'Aurora storage pricing',
  url: `${TOOLKIT_URL}/io-optimized-pricing.md`,
};
const TABLES_PAGE: SourcePage = {
  title: 'Aurora pricing tables',
  url: `${TOOLKIT_URL}/serverless-advisory-formulas-and-examples.md`,
};
const BACKUP_PAGE: SourcePage = {
  title: 'Aurora User Guide, backups',
  url: 'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Managing.Backups.html',
};

const publishedPrice = (
  value: number,
  title: string,
  unit: string,
  page: SourcePage,
): PublishedPrice => ({
  value,
  title,
  unit,
  min: 0,
  max: 1_000_000,
  digits: 6,
  page,
});

const GB_MONTH = '$ per GB-month';

/** On-demand prices in us-east-1, as they stood on the day below. */
export const PUBLISHED_PRICES: Readonly<Record<PriceName, PublishedPrice>> = {
  storage: publishedPrice(0.1, 'Storage, Standard', GB_MONTH, STORAGE_PAGE),
  optimizedStorage: publishedPrice(0.225, 'Storage, I/O-Optimized', GB_MONTH, STORAGE_PAGE),
  ios: publishedPrice(0.2, 'I/Os, Standard', '$ per million', STORAGE_PAGE),
  instance: publishedPrice(0.26, 'Instance, db.r6g.large', '$ per hour', TABLES_PAGE),
  optimizedInstance: publishedPrice(30, 'Instances, I/O-Optimized', '% more', STORAGE_PAGE),
  backup: publishedPrice(0.021, 'Backup storage', GB_MONTH, TABLES_PAGE),
  backupDays: {
    ...publishedPrice(1, 'Backup retention', 'days', BACKUP_PAGE),
    min: 1,
    max: 35,
    digits: 0,
  },
};

const PRICES_AS_OF = '2026-12-21';

export const PRICE_NAMES = Object.keys(PUBLISHED_PRICES) as readonly PriceName[];

/** Whether a price can be that. */
export const isValidPrice = (name: PriceName, value: number | undefined): value is number =>
  value !== undefined && value >= PUBLISHED_PRICES[name].min && value <= PUBLISHED_PRICES[name].max;

/** The published prices, and in their place what a person typed. */
export const pricesWithOverrides = (overrides: Readonly<Record<string, number>>): Prices =>
  Object.fromEntries(
    PRICE_NAMES.map((name) => {
      const override = overrides[name];
      return [name, isValidPrice(name, override) ? override : PUBLISHED_PRICES[name].value];
    }),
  ) as Record<PriceName, number>;

/** Where the prices of a bill come from. */
export function describePriceSource(overrides: Readonly<Record<string, number>>): string {
  const published = `published by AWS for us-east-1 as of ${PRICES_AS_OF}`;
  return Object.keys(overrides).length > 0 ? `some edited, the rest ${published}` : published;
}
