/** The inputs to a bill. Prices are in US dollars. */
export interface Prices {
  /** The price per GB-month of volume storage, with the Standard configuration. */
  readonly storage: number;
  readonly optimizedStorage: number;
  /** The price per million read or write I/Os. I/O-Optimized does not charge for them. */
  readonly ios: number;
  /** The price per instance-hour. */
  readonly instance: number;
  /** The surcharge on the instance price with I/O-Optimized, in percent. */
  readonly optimizedInstance: number;
  /** The price per GB-month of backup beyond the free allowance. */
  readonly backup: number;
  readonly backupDays: number;
}

export type PriceName = keyof Prices;

interface SourcePage {
  readonly title: string;
  readonly url: string;
}

/** A price that AWS publishes, with its source and the range allowed for overrides. */
interface PublishedPrice {
  readonly value: number;
  readonly title: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** The number of decimal places. */
  readonly digits: number;
  readonly page: SourcePage;
}

const TOOLKIT_URL =
  'https://github.com/aws/agent-toolkit-for-aws/blob/main/skills/specialized-skills/database-skills/amazon-aurora-mysql';

const STORAGE_PAGE: SourcePage = {
  title: 'Aurora storage pricing',
  url: `${TOOLKIT_URL}/references/io-optimized-pricing.md`,
};
const TABLES_PAGE: SourcePage = {
  title: 'Aurora pricing tables',
  url: `${TOOLKIT_URL}/references/serverless-advisory-formulas-and-examples.md`,
};
const INSTANCES_PAGE: SourcePage = {
  title: 'Aurora instance prices',
  url: `${TOOLKIT_URL}/scripts/io_optimized_analyzer.py`,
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

/** On-demand prices in us-east-1, as of `PRICES_AS_OF`. */
export const PUBLISHED_PRICES: Readonly<Record<PriceName, PublishedPrice>> = {
  storage: publishedPrice(0.1, 'Storage, Standard', GB_MONTH, STORAGE_PAGE),
  optimizedStorage: publishedPrice(0.225, 'Storage, I/O-Optimized', GB_MONTH, STORAGE_PAGE),
  ios: publishedPrice(0.2, 'I/Os, Standard', '$ per million', STORAGE_PAGE),
  // This is the smallest class's price. `instance-classes.ts` has the others.
  instance: publishedPrice(0.26, 'Instance', '$ per hour', INSTANCES_PAGE),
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

export const isValidPrice = (name: PriceName, value: number | undefined): value is number =>
  value !== undefined && value >= PUBLISHED_PRICES[name].min && value <= PUBLISHED_PRICES[name].max;

/**
 * Returns the published prices, with the user's valid overrides applied. `instancePrice` is the
 * published price of the billed instances.
 */
export const pricesWithOverrides = (
  overrides: Readonly<Record<string, number>>,
  instancePrice = PUBLISHED_PRICES.instance.value,
): Prices =>
  Object.fromEntries(
    PRICE_NAMES.map((name) => {
      const override = overrides[name];
      const published = name === 'instance' ? instancePrice : PUBLISHED_PRICES[name].value;
      return [name, isValidPrice(name, override) ? override : published];
    }),
  ) as Record<PriceName, number>;

/** Returns a phrase that says where the bill's prices come from. */
export function describePriceSource(overrides: Readonly<Record<string, number>>): string {
  const published = `published by AWS for us-east-1 as of ${PRICES_AS_OF}`;
  return Object.keys(overrides).length > 0 ? `some edited, the rest ${published}` : published;
}
