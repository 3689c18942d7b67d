//! Unit tests of `orders::csv`.

use api::internals::orders::csv::cell;

#[test]
fn no_cell_is_a_formula_or_two() {
    let mut line = String::new();
    for text in ["", "Ada", "=1+1", " @SUM(A1)", "-1", "a,b", "say \"hi\"", "\tx", "two\nlines"] {
        cell(&mut line, text);
        line.push(',');
    }
    let expected = ",Ada,\"'=1+1\",\"' @SUM(A1)\",\"'-1\",\"a,b\",\"say \"\"hi\"\"\",\"'\tx\",\"two\nlines\",";
    assert_eq!(line, expected);
}
