/** The maximum number of bytes to read from a file, unless it is a scenario. */
export const MAX_FILE_BYTES = 4 * 1024 * 1024 + 1;
