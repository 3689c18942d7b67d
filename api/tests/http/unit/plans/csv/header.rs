//! Unit tests of `plans::csv::header`.

use api::internals::plans::csv::header::{COLUMNS, open};

fn opened(text: &str) -> (char, Vec<&'static str>, Vec<String>, u32) {
    let mut table = open(text).map_err(|p| p.says().to_owned()).unwrap();
    let mut known: Vec<_> = table.header.fields.iter().zip(COLUMNS).filter_map(|(f, c)| Some(((*f)?, c))).collect();
    known.sort_unstable();
    let unknown = table.header.unknown.into_iter().map(|(_, name)| name).collect();
    let line = table.records.next().unwrap().map_or(0, |(line, _)| line);
    (table.delimiter, known.into_iter().map(|(_, c)| c).collect(), unknown, line)
}

#[test]
fn a_table_is_found_under_its_titles_whatever_parts_it() {
    let plain = vec!["section", "row", "seat", "category"];
    for (text, delimiter, line) in [
        ("section,row,seat,category\nS", ',', 2),
        ("Section ; ROW;Seat;category\rS", ';', 2),
        ("section\trow\tseat\tcategory\r\n\r\nS", '\t', 3),
        ("section|row|seat|category\nS", '|', 2),
        ("sep=;\r\nsection;row;seat;category\r\nS", ';', 3),
        ("\"sep=,\"\nsection,row,seat,category\nS", ',', 3),
        ("Saal, groß; 2026;;\n;;;\nsection;row;seat;category\nS", ';', 4),
        ("\"Saal\n2026\"\nsection,row,seat,category\nS", ',', 4),
        ("Bereich;Reihe;Platz-Nr.;Preiskategorie\nS", ';', 2),
    ] {
        assert_eq!(opened(text), (delimiter, plain.clone(), Vec::new(), line), "{text:?}");
    }
}

#[test]
fn columns_that_mean_nothing_are_named_and_own_names_come_first() {
    let (_, known, unknown, _) = opened("section,Block,price,row,seat,category,\nS");
    assert_eq!((known, unknown), (vec!["section", "row", "seat", "category"], vec!["Block".into(), "price".into()]));
    let (_, known, unknown, _) = opened("Zone,row,seat,category,section\nS");
    assert_eq!((known, unknown), (vec!["row", "seat", "category", "section"], vec!["Zone".to_owned()]));
    let refused = |text| open(text).err().map(|problem| problem.says().to_owned()).unwrap();
    assert!(refused("Block;Bereich;Reihe;Platz;Kategorie\n").contains("\"Block\" and \"Bereich\""));
    assert!(refused("title\nsection,row,seat,price\n").contains("line 2: "));
    assert!(refused("\n\n").contains("empty"));
    assert!(refused("\"section,row").contains("not closed"));
}
