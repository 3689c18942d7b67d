//! Writes an Excel file with one sheet, row by row.

use booking::finance::money::Money;
pub use rust_xlsxwriter::XlsxError;
use rust_xlsxwriter::{ExcelDateTime, Format as Style, Workbook, Worksheet};

use crate::money::decimal_places;
use crate::spreadsheet::Cell;

/// It saves nearly as many bytes as the default level, in much less time.
pub(crate) const COMPRESSION_LEVEL: u8 = 2;

pub struct ExcelWriter {
    workbook: Workbook,
    sheet: Worksheet,
    rows: u32,
    /// By the number of decimal places.
    amounts: [Style; 5],
    percent: Style,
    day: Style,
    minute: Style,
}

impl ExcelWriter {
    pub fn in_memory(columns: &[&str]) -> Result<Self, XlsxError> {
        Self::new(Workbook::new(), Worksheet::new(), columns)
    }

    /// For long tables, because a row takes some kilobytes of memory. The file has no name and none of the texts. Where
    /// there is no folder for temporary files, this writes in memory.
    pub fn with_temporary_file(columns: &[&str]) -> Result<Self, XlsxError> {
        let mut workbook = Workbook::new();
        match workbook.new_worksheet_with_low_memory() {
            Ok(sheet) => Self::new(workbook, sheet, columns),
            Err(error) => {
                tracing::warn!(%error, "building an Excel file in memory; set TMPDIR to a writable folder");
                Self::in_memory(columns)
            }
        }
    }

    fn new(workbook: Workbook, mut sheet: Worksheet, columns: &[&str]) -> Result<Self, XlsxError> {
        sheet.write_row_with_format(0, 0, columns.iter().copied(), &Style::new().set_bold())?;
        sheet.set_freeze_panes(1, 0)?;
        sheet.set_column_range_width(0, columns.len() as u16, 17)?;
        let style = |number: &str| Style::new().set_num_format(number);
        let amounts = ["#,##0", "#,##0.0", "#,##0.00", "#,##0.000", "#,##0.0000"].map(style);
        let [percent, day, minute] = ["0.00%", "yyyy-mm-dd", "yyyy-mm-dd hh:mm"].map(style);
        Ok(Self { workbook, sheet, rows: 0, amounts, percent, day, minute })
    }

    /// The number of rows below the headings.
    pub const fn rows(&self) -> u32 {
        self.rows
    }

    pub fn add_rows(&mut self, rows: &[Vec<Cell>]) -> Result<(), XlsxError> {
        for cells in rows {
            self.rows += 1;
            (0..).zip(cells).try_for_each(|(column, cell)| self.write_cell(column, cell))?;
        }
        Ok(())
    }

    #[expect(clippy::cast_precision_loss, reason = "a spreadsheet has no other numbers; they are exact to 15 digits")]
    fn write_cell(&mut self, column: u16, cell: &Cell) -> Result<(), XlsxError> {
        let (sheet, row) = (&mut self.sheet, self.rows);
        match cell {
            Cell::Empty => return Ok(()),
            Cell::Text(text) => sheet.write_string(row, column, text),
            Cell::Count(count) => sheet.write_number(row, column, *count as f64),
            Cell::Money(Money { amount, currency }) => {
                let digits = decimal_places(*currency);
                let style = self.amounts.get(digits as usize).unwrap_or(&self.percent);
                sheet.write_number_with_format(row, column, *amount as f64 / f64::from(10_u32.pow(digits)), style)
            }
            Cell::Rate(rate) => sheet.write_number_with_format(row, column, f64::from(*rate) / 10_000.0, &self.percent),
            Cell::DateTime(text) => match ExcelDateTime::parse_from_str(text.get(..16).unwrap_or(text)) {
                Ok(at) if text.len() > 10 => sheet.write_datetime_with_format(row, column, at, &self.minute),
                Ok(at) => sheet.write_datetime_with_format(row, column, at, &self.day),
                Err(_) => sheet.write_string(row, column, text),
            },
        }
        .map(drop)
    }

    pub fn finish(mut self) -> Result<Vec<u8>, XlsxError> {
        self.workbook.push_worksheet(self.sheet);
        self.workbook.set_zip_compression_level(COMPRESSION_LEVEL).save_to_buffer()
    }
}
