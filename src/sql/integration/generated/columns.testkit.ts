/** The types and collations that Redoscope accepts, each with values that are near an edge. */

const list = (text: string): readonly string[] => text.split(' ');
const quoted = (text: string): readonly string[] => text.split('|').map((each) => `'${each}'`);

const INTEGERS = list(
  "0 1 2 3 5 7 10 12 -1 -3 100 127 128 255 '7' '010' 2.5 '3.5' -0.5 1e1 TRUE 7/2",
);
const LARGE = list('2147483647 -2147483648 4294967295 9007199254740991 -9007199254740991 1 2 3');
const DECIMALS = list(
  "0 1 2 -3 1.5 1.50 1.1 0.1 0.3 2.675 1.005 -1.25 0.125 9.99 49.5 99.995 '4.5' 1/3 2/3 1.25e1 2.5e0 1e-3 123.456 1.0000000000000000001",
);
const FLOATS = [
  ...DECIMALS,
  ...list("1234567.89 16777217 1234565 1e15 1e21 -1.5e-20 3.5e38 '1e2'"),
];
const DATES = [
  ...quoted('2024-01-05|2024-1-5|2024-02-29|2023-12-31|1999-12-31|2024-01-05 00:00:00'),
  ...quoted('2024-01-05 09:30:00|2024-01-05 9:30|2024-01-05T09:30:00|2024-01-05 09:30:00.5'),
  ...quoted('2023-12-31 23:59:59.9996|2024/01/05|20240105|2023-02-29|1969-12-31|2040-01-01'),
  ...list("20240105 2024 '2024-01' '24-01-05' '0999-01-01'"),
];

/** Each group holds words that some collation treats as equal, or sorts in its own way. */
export const WORD_GROUPS = [
  'a|A|b|B|ann|Ann|ann |ANN  | ann|anna|Bob||z| ',
  'ann|Bob|carl|Dora|eve|Zoe|ANN|bob',
  'Muller|Müller|MÜLLER|Mueller|Myller|Miller|Möller|muller',
  'Tromso|Tromsø|TROMSØ|Tromsö|Bergen|Ålesund|Alesund|Aalesund|Ærø|Aero',
  'Straße|Strasse|Strase|STRASSE|cafe|café|CAFÉ|cafe\u0301|Œuf|oeuf|niño|nino|nz',
  'a_b|a-b|a.b|a b|ab|a1|a@b|a10@b|aZ|a[|a^|a`|a%b|a\\\\b|a\\tb|a\\t|a\\n|a~',
  '100|9.00|20|9|9.5|-3|1e2| 7|7 |007|on request|12abc|.5|+5|0||1,5|0x10',
  'Łódź|Lodz|Škoda|skoda|Chata|cukr|hora|Iğdır|igdir|İzmir|izmir|ian|jan|Việt|viet',
  'Андрей|андреи|Андреев|ёж|еж|Ґ|г|Σοφία|σοφια|ΟΔΟΣ|οδός|Zoe',
  "😀|😁|a😀|東京|大阪|あ|ア|ぁ|が|か|서울|부산|محمد|أحمد|احمد|٣|3|O’Neil|O\\'Neil|a\u200b|a|ａ|€|\ufffd",
].map(quoted);

export const COLLATIONS = [
  ...list('utf8mb4 utf8 latin1 ascii binary latin2 utf16').map((name) => `CHARSET ${name}`),
  ...[
    ...list(
      '0900_ai_ci general_ci unicode_ci unicode_520_ci bin 0900_bin 0900_as_cs 0900_as_ci',
    ).map((name) => `utf8mb4_${name}`),
    ...list('turkish_ci czech_ci danish_ci spanish_ci polish_ci roman_ci de_pb_0900_ai_ci').map(
      (name) => `utf8mb4_${name}`,
    ),
    ...list(
      'utf8_bin utf8_unicode_ci latin1_bin latin1_general_ci latin1_general_cs latin1_german2_ci cp1251_general_ci',
    ),
  ].map((name) => `COLLATE ${name}`),
];

export interface TypeSample {
  readonly types: readonly string[];
  /** Null stands for the case's group of words. */
  readonly values: readonly string[] | null;
  readonly canBeKey?: true;
  readonly isNumber?: true;
}

const TEXT: TypeSample = {
  types: list('VARCHAR(12) VARCHAR(12) CHAR(12) VARCHAR(4)'),
  values: null,
  canBeKey: true,
};
const INTEGER: TypeSample = {
  types: [
    ...list('INT TINYINT SMALLINT MEDIUMINT BIGINT BOOLEAN'),
    'INT UNSIGNED',
    'TINYINT UNSIGNED',
    'INT(4) ZEROFILL',
  ],
  values: INTEGERS,
  canBeKey: true,
  isNumber: true,
};

/** The usual types occur several times. */
export const TYPE_SAMPLES: readonly TypeSample[] = [
  TEXT,
  TEXT,
  TEXT,
  TEXT,
  INTEGER,
  INTEGER,
  { types: list('TEXT TINYTEXT LONGTEXT'), values: null },
  { types: ['INT', 'BIGINT', 'BIGINT UNSIGNED'], values: LARGE, canBeKey: true, isNumber: true },
  {
    types: [
      ...list('DECIMAL(6,2) DECIMAL(4,1) DECIMAL DECIMAL(12,5) DECIMAL(20,4) DECIMAL(65,30)'),
      'DECIMAL(6,2) UNSIGNED',
    ],
    values: DECIMALS,
    canBeKey: true,
    isNumber: true,
  },
  {
    types: list('DOUBLE FLOAT FLOAT(10,2) DOUBLE(8,2) FLOAT(10,6) FLOAT(30)'),
    values: FLOATS,
    isNumber: true,
  },
  { types: list('DATE DATETIME DATETIME(3) TIMESTAMP'), values: DATES, canBeKey: true },
  {
    types: ["ENUM('small','Medium','large','é','2')", "SET('small','large','b')"],
    values: [
      ...quoted('small|SMALL|Medium|medium|large|large |e|é|2|3|b|small,large|large,small|'),
      ...list('0 1 2 1.0'),
    ],
  },
  {
    types: list('TIME TIME TIME(3)'),
    values: [
      ...quoted(
        '09:30:00|10:30:00|23:59:59|00:00:00|9:45|09:45|09:30:00.500|09:30:00.000|100:00:00|-01:00:00',
      ),
      '93000',
    ],
    canBeKey: true,
  },
  {
    types: list('YEAR BIT BIT(8)'),
    values: list("0 1 1 5 24 255 1999 2024 2024 2024.5 '2024' '0' '1' '24'"),
  },
  {
    types: ['JSON'],
    values: [
      ...quoted(
        '{"b":1,"a":[1.50,2,null]}|{"aa": 1, "b": "é\\\\n"}|[]|1|1.0|"a"|true|null|a|{"a":1,"a":2}|1e2',
      ),
      '1',
    ],
  },
  { types: list('BINARY(3) VARBINARY(4) BLOB TINYBLOB NVARCHAR(12)'), values: null },
];
