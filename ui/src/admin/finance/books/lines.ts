//! A line of a short calculation: its label and its formatted figure.
export type Line = { name: string; value: string; total?: boolean };
