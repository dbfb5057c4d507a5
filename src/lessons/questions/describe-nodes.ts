export const nodeDisplayName = (id: string): string => (id === 'W' ? 'the writer' : id);
