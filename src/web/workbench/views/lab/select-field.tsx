import { SettingRow } from '../frame/panel.tsx';

interface SelectFieldProps<T extends string | number> {
  readonly label: string;
  readonly value: T;
  /**
   * The values to offer. If `value` is not among them, as can happen with a link, it is added to
   * the list.
   */
  readonly options: readonly T[];
  formatOption(value: T): string;
  onChange(value: T): void;
}

/** A labeled select for a setting with a small number of values. */
export function SelectField<T extends string | number>(props: SelectFieldProps<T>) {
  const { label, value, options, formatOption, onChange } = props;
  const allOptions = options.includes(value) ? options : [...options, value];
  return (
    <SettingRow name={label}>
      <select
        value={value}
        onChange={({ target }) => {
          const selected = allOptions.find((each) => String(each) === target.value);
          if (selected !== undefined) onChange(selected);
        }}
      >
        {allOptions.map((each) => (
          <option key={each} value={each}>
            {formatOption(each)}
          </option>
        ))}
      </select>
    </SettingRow>
  );
}
