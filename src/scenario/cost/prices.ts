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

interface Page {
  readonly title: string;
  readonly url: string;
}

/** A price as AWS publishes it, and what may stand in its place. */
interface Published {
  readonly value: number;
  readonly title: string;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  /** After the point. */
  readonly digits: number;
  readonly page: Page;
}

const TOOLKIT =
  'https://github.com/aws/agent-toolkit-for-aws/blob/main/skills/specialized-skills/database-skills/amazon-aurora-mysql/references';

const STORAGE_PAGE: Page = {
  title: 'Aurora storage pricing',
  url: `${TOOLKIT}/io-optimized-pricing.md`,
};
const TABLES_PAGE: Page = {
  title: 'Aurora pricing tables',
  url: `${TOOLKIT}/serverless-advisory-formulas-and-examples.md`,
};
const BACKUP_PAGE: Page = {
  title: 'Aurora User Guide, backups',
  url: 'https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Managing.Backups.html',
};

const price = (value: number, title: string, unit: string, page: Page): Published => ({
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
export const PUBLISHED_PRICES: Readonly<Record<PriceName, Published>> = {
  storage: price(0.1, 'Storage, Standard', GB_MONTH, STORAGE_PAGE),
  optimizedStorage: price(0.225, 'Storage, I/O-Optimized', GB_MONTH, STORAGE_PAGE),
  ios: price(0.2, 'I/Os, Standard', '$ per million', STORAGE_PAGE),
  instance: price(0.26, 'Instance, db.r6g.large', '$ per hour', TABLES_PAGE),
  optimizedInstance: price(30, 'Instances, I/O-Optimized', '% more', STORAGE_PAGE),
  backup: price(0.021, 'Backup storage', GB_MONTH, TABLES_PAGE),
  backupDays: {
    ...price(1, 'Backup retention', 'days', BACKUP_PAGE),
    min: 1,
    max: 35,
    digits: 0,
  },
};

const READ_ON = '2026-12-21';

export const PRICE_NAMES = Object.keys(PUBLISHED_PRICES) as readonly PriceName[];

/** Whether a price can be that. */
export const isPrice = (name: PriceName, value: number | undefined): value is number =>
  value !== undefined && value >= PUBLISHED_PRICES[name].min && value <= PUBLISHED_PRICES[name].max;

/** The published prices, and in their place what a person typed. */
export const pricesWith = (typed: Readonly<Record<string, number>>): Prices =>
  Object.fromEntries(
    PRICE_NAMES.map((name) => {
      const override = typed[name];
      return [name, isPrice(name, override) ? override : PUBLISHED_PRICES[name].value];
    }),
  ) as Record<PriceName, number>;

/** Where the prices of a bill come from. */
export function priceSource(typed: Readonly<Record<string, number>>): string {
  const published = `published by AWS for us-east-1 as of ${READ_ON}`;
  return Object.keys(typed).length > 0 ? `some edited, the rest ${published}` : published;
}
