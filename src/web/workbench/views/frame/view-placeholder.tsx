import styles from '../view.module.css';

/** Fills a view's space while its code or its data is loading. */
export const ViewPlaceholder = () => <div className={styles['placeholder']} aria-busy />;
