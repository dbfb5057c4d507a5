import { useEffect, useRef, useState } from 'react';
import { type CostEstimate, createCostEstimator } from '../../../../app/selectors/cost-estimate.ts';
import {
  BILL_LINE_ITEMS,
  describeCostComparison,
  formatExactDollars,
} from '../../../../scenario/cost/bill-text.ts';
import {
  describeSizing,
  formatInstanceClasses,
} from '../../../../scenario/cost/instance-classes.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatClockTime, formatShortDuration } from '../../../../text/time.ts';
import { ColumnHeads } from '../../../kit/column-heads.tsx';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useThrottledSummary } from '../../hooks/use-throttled-summary.ts';
import styles from './bill.module.css';
import { PriceFields } from './price-fields.tsx';

/** Faster updates would be unreadable. */
const REFRESH_MS = 500;

/** Expands to the monthly cost of this run's workload. It reads the run's events only while it is open. */
export function Bill() {
  const { store } = usePage();
  const open = useAppState((state) => state.billOpen);
  const element = useRef<HTMLDetailsElement>(null);
  // In a low window, the tracks leave no space below them.
  useEffect(() => {
    if (open) element.current?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  return (
    <details
      ref={element}
      className={styles['bill']}
      open={open}
      onToggle={({ currentTarget }) => store.getState().setBillOpen(currentTarget.open)}
    >
      <summary>Cost per month</summary>
      {open ? <Estimate /> : null}
    </details>
  );
}

function Estimate() {
  const { player } = usePage();
  const priceOverrides = useAppState((state) => state.settings.prices);
  const [estimateCost] = useState(createCostEstimator);
  useThrottledSummary(REFRESH_MS);
  const estimate = estimateCost(player, priceOverrides);
  const { bill, instances } = estimate;
  return (
    <>
      <p>
        {describeCostComparison(bill.total)}, on {formatInstanceClasses(instances)}.{' '}
        {instances.warning}
      </p>
      <CostTable {...estimate} />
      <PriceFields instances={instances} />
    </>
  );
}

const MILLION = 1_000_000;

/** Formats an amount, for example as "37" or "946 million". */
const formatAmount = (amount: number): string =>
  amount < MILLION
    ? formatNumber(Math.round(amount))
    : `${formatNumber(Number((amount / MILLION).toPrecision(3)))}\u00a0million`;

function CostTable({ usage, measuredUs, bill, instances }: CostEstimate) {
  const { writeIos, readIos, fromUs } = usage;
  const usageSoFar: Partial<Record<string, number>> = { writes: writeIos, reads: readIos };
  const since = fromUs > 0 ? ` since ${formatClockTime(fromUs)}` : '';
  return (
    <table>
      <caption>
        Usage in {formatShortDuration(measuredUs)} of simulated time{since}, counted as AWS bills it
        and projected to a 730-hour month. {describeSizing(instances.vcpusNeeded)}
      </caption>
      <ColumnHeads names={['So far', 'Per month', 'Standard', 'I/O-Optimized']}>
        <td />
      </ColumnHeads>
      <tbody>
        {BILL_LINE_ITEMS.map(([part, name, unit]) => {
          const { amount, standard, optimized } = bill.lines[part];
          const counted = usageSoFar[part];
          return (
            <tr key={part}>
              <th scope="row">{name}</th>
              <td>{counted === undefined ? '' : formatNumber(counted)}</td>
              <td>
                {formatAmount(amount)}
                {unit === 'GB' ? ' GB' : ''}
              </td>
              <td>{formatExactDollars(standard)}</td>
              <td>{formatExactDollars(optimized)}</td>
            </tr>
          );
        })}
        <tr>
          <th scope="row">Total</th>
          <td />
          <td />
          <td>{formatExactDollars(bill.total.standard)}</td>
          <td>{formatExactDollars(bill.total.optimized)}</td>
        </tr>
      </tbody>
    </table>
  );
}
