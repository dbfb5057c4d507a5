import { Dialog } from '../../kit/dialog.tsx';
import { WrongClaimLink } from '../../screen/wrong-claim-link.tsx';
import styles from './about.module.css';
import { ReferenceLinks } from './reference-links.tsx';

const SIMPLIFICATIONS: readonly string[] = [
  'There is one cluster in one region. Clones, Backtrack, Global Database, and Serverless are not modeled.',
  'A page holds about eight rows, and a few pages represent a protection group’s 10 GB.',
  'Latencies are sampled from estimated distributions, because AWS does not publish the time of each hop.',
  'Most demonstration scenarios detect failures ten times faster than the default, to shorten the wait.',
  'LSNs increase by one per redo record, and the writer can allocate up to 1,000 beyond the VDL. Aurora’s limit is 10 million.',
  'By default, all six segments store pages. In the 2018 paper, three store only the log; you can choose that design in Scenario settings.',
  'A segment holds only a few records and pages, but copying it takes as long as copying 10 GB.',
  'The metadata service and the backup store can become unreachable, but they never lose data.',
  'Only a small subset of MySQL’s SQL is supported: one table per statement, with no joins.',
];

export function AboutDialog() {
  return (
    <Dialog title="About Redoscope">
      <p>
        Redoscope simulates Amazon Aurora’s distributed storage in your browser. The simulation is
        deterministic, so a link shows the same events to everyone who opens it. No data leaves your
        browser.
      </p>
      <p>
        The protocol follows the SIGMOD 2017 and 2018 Aurora papers, and each event cites the
        section it is based on. Where the papers are silent or disagree, Redoscope makes its own
        choice and says so. Numbers on screen are <em>simulated</em> unless they are marked as{' '}
        <em>published</em> with a source. Those marked <em>calibrated</em> follow from constants
        fitted to the papers, so they are inputs, not results. <WrongClaimLink />
      </p>
      <ReferenceLinks />
      <p>
        The chapters are also available as a <a href="./transcript.html">one-page transcript</a>,
        with a picture of every step.
      </p>
      <section className={styles['simplifications']}>
        <h3>Simplifications</h3>
        <ul>
          {SIMPLIFICATIONS.map((each) => (
            <li key={each}>{each}</li>
          ))}
        </ul>
      </section>
      <p className={styles['notice']}>
        Redoscope is not affiliated with, endorsed by, or reviewed by Amazon Web Services. “Amazon
        Aurora” is a trademark of its owner.
      </p>
    </Dialog>
  );
}
