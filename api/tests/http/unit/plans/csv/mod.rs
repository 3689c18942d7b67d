//! Unit tests of `plans::csv`.

mod header;

use api::internals::plans::csv::read;
use api::internals::problem::{Kind, Problem};
use booking::plan::Plan;

use crate::unit::plans::assigned;

fn taken(text: &str) -> (Plan, Vec<String>) {
    let (plan, warnings) = assigned(read(text, "Hall").map_err(|p| p.says().to_owned()).unwrap());
    assert_eq!(plan.defect(), None);
    (plan, warnings)
}

fn plan(text: &str) -> Plan {
    let (plan, warnings) = taken(text);
    assert!(warnings.is_empty(), "{warnings:?}");
    plan
}

fn refusal(text: &str) -> Problem {
    read(text, "Hall").err().unwrap()
}

fn numbers(plan: &Plan) -> String {
    plan.seats.iter().map(|seat| &*seat.number).collect::<Vec<_>>().join(" ")
}

#[test]
fn seats_and_areas_come_line_by_line() {
    let text = "Section;row;seat;category;attributes;area;capacity\r\n\
        Stalls;A;1;Best;wheelchair;;\r\nStalls;A;2;Best;\"companion, aisle\";;\r\n\r\n\
        Stalls;B;1;\"Good; \"\"plain\"\"\";-;;\r\n;;;Good;;Floor;50\r\n";
    let plan = plan(text);
    assert_eq!((plan.seats.len(), plan.places(), plan.rows.len(), plan.sections.len()), (3, 53, 2, 2));
    assert_eq!(plan.label(0), "Stalls A-1");
    assert_eq!(plan.seats.iter().map(|s| s.attributes).collect::<Vec<_>>(), [1, 2 | 8, 0]);
    assert_eq!(&*plan.categories[1].name, "Good; \"plain\"");
    assert_eq!(&*plan.seats[2].id, "Stalls-B-1");
    assert_eq!(plan.runs.len(), 2);
    assert_eq!((&*plan.areas[0].id, plan.areas[0].capacity), ("Floor", 50));
}

#[test]
fn positions_are_taken_with_a_decimal_comma() {
    let seats = [(1, "10,5"), (2, "30,5"), (3, "50.5"), (4, "70,5"), (5, "150")];
    let lines = seats.map(|(n, x)| format!("S;1;{n};{x};20;A\n")).concat();
    let semicolons = plan(&format!("section;row;seat;x;y;category\n{lines}"));
    assert_eq!(semicolons.seats[0].at.x_milli, 10_500);
    assert_eq!(semicolons.runs.iter().map(|r| r.len).collect::<Vec<_>>(), [4, 1]);
    let lines = seats.map(|(n, x)| format!("S,1,{n}, \"{x}\" ,20,A\n")).concat();
    assert_eq!(plan(&format!("section,row,seat,x,y,category\n{lines}")).seats, semicolons.seats);
}

#[test]
fn two_places_with_one_label_are_refused_and_both_lines_named() {
    let head = "section,row,seat,category,id,area,capacity\n";
    for (lines, line, other, label) in [
        ("Stalls,A,1,Best,100,,\nStalls,A,1,Best,101,,\n", 3, "line 2", "Stalls A-1"),
        ("Stalls,A,1,Best,,,\nStalls,B,1,Best,,,\nSTALLS,a, 1,Best,,,\n", 4, "line 2", "Stalls A-1"),
        (",,,Best,,Pit,40\nStalls,A,1,Best,,,\n,,,Best,,Pit,40\n", 4, "line 2", "Pit"),
    ] {
        let problem = refusal(&format!("{head}{lines}"));
        assert_eq!((problem.kind(), problem.member("line")), (Kind::InvalidPlan, Some(&line.into())));
        assert!(problem.says().contains(other) && problem.says().contains(label), "{}", problem.says());
    }
}

#[test]
fn names_that_are_one_are_written_as_at_first() {
    let text =
        "section,row,seat,category\nParkett,A,1,Café\nParkett,A,2,cafe\u{301}\nPARKETT,a,3,Café\n Parkett ,A,4,CAFÉ\n";
    let (plan, warnings) = taken(text);
    assert_eq!((plan.sections.len(), plan.rows.len(), plan.categories.len(), plan.seats.len()), (1, 1, 1, 4));
    assert_eq!((&*plan.categories[0].name, plan.label(3)), ("Café", "Parkett A-4".to_owned()));
    assert_eq!(warnings.len(), 4);
    assert_eq!(warnings[1], "line 4, section: \"PARKETT\" is read as \"Parkett\"");
}

#[test]
fn seats_and_rows_stand_in_the_order_of_their_numbers() {
    let seat = |row: u32, n: u32| format!("S,{row},{n},A\n");
    let mut lines: Vec<String> = (1..=12).flat_map(|row| (1..=14).map(move |n| seat(row, n))).collect();
    lines.sort();
    let (hall, warnings) = taken(&format!("section,row,seat,category\n{}", lines.concat()));
    assert_eq!(hall.rows.iter().map(|r| &*r.label).collect::<Vec<_>>().join(" "), "1 2 3 4 5 6 7 8 9 10 11 12");
    let row: Vec<&str> = hall.seats[..14].iter().map(|s| &*s.number).collect();
    assert_eq!(row.join(" "), "1 2 3 4 5 6 7 8 9 10 11 12 13 14");
    assert_eq!((hall.runs.len(), warnings.len()), (12, 13));
    assert!(warnings.iter().any(|w| w.contains("S, row 12,")), "{warnings:?}");

    let odd_even = "section,row,seat,category\nS,1,1,A\nS,1,3,A\nS,1,5,A\nS,1,6,A\nS,1,4,A\nS,1,2,A\n";
    assert_eq!(numbers(&plan(odd_even)), "1 3 5 6 4 2");
    let placed = "section,row,seat,category,x,y\nS,1,1,A,0,0\nS,1,2,A,60,0\nS,1,3,A,20,0\nS,1,4,A,40,0\n";
    let (hall, warnings) = taken(placed);
    assert_eq!((numbers(&hall).as_str(), hall.runs.len(), warnings.len()), ("1 3 4 2", 1, 1));
}

#[test]
fn what_a_spreadsheet_adds_does_no_harm() {
    for (text, seats, warned) in [
        ("sep=;\nsection;row;seat;category\nS;A;1;B\n", 1, ""),
        ("section,row,seat,category,price\nS,A,1,B,45\n", 1, "\"price\""),
        ("section,row,seat,category,\nS,A,1,B,x\n", 1, "column 5 has no name"),
        ("section,row,seat,category\nS,A,1,B,,,\n", 1, ""),
        ("Saalplan 2026;;;\n;;;\nsection;row;seat;category\nS;A;1;B\n", 1, "line 1 comes before"),
        ("section;row;seat;category\nS;A;1;B\nS;A;2;B\n;;2;\n", 2, "line 4 looks like a total"),
        ("section;row;seat;x;y;category\nS;A;1;5;5;B\nTotal;;1;5;5;\n", 1, "line 3 looks like a total"),
        ("section;row;seat;category\nS;A;1;B\nS;;2;\n", 0, ""),
        ("section;row;seat;category;price\nS;A;1;B;4\n;;;;4\n", 1, "\"price\""),
        ("Bereich;Reihe;Platz;Kategorie\nS;A;1;B\n", 1, ""),
        ("section,row,seat,category\rS,A,1,B\rS,A,2,B\r", 2, ""),
    ] {
        if seats == 0 {
            assert_eq!(refusal(text).member("line"), Some(&3.into()));
            continue;
        }
        let (plan, warnings) = taken(text);
        assert_eq!(plan.seats.len(), seats, "{text}");
        let told = if warned.is_empty() { warnings.is_empty() } else { warnings[0].contains(warned) };
        assert!(told, "{text}: {warnings:?}");
    }
}

#[test]
fn numbers_of_programs_and_of_people_are_told_apart() {
    let floats = "section,row,seat,category,area,capacity\nP,1.0,1.0,B,,\nP,1.0,2.0,B,,\n,,,B,Steh,30.0\n";
    let plan = plan(floats);
    assert_eq!((plan.label(1), &*plan.seats[1].id, plan.places()), ("P 1-2".to_owned(), "P-1-2", 32));
    let points = "section;row;seat;x;y;category\nP;A;1;980;20;B\nP;A;2;1.000;20;B\nP;A;3;1.020;20;B\n";
    let (_, warnings) = taken(points);
    assert!(warnings[0].starts_with("line 3, x: 1.000 next to 980 is ambiguous and was read as 1:"), "{warnings:?}");
    let (plan, warnings) = taken("category;area;capacity\nB;Floor;1.000\nB;Pit;980\n");
    assert_eq!((plan.places(), warnings.len()), (1_980, 1));
}

/// 20,000 categories took 3 s.
#[test]
fn too_many_names_are_refused_where_the_first_of_them_stands() {
    let lines = (0..20_000).map(|n| format!("S,A,{n},C{n}\n")).collect::<Vec<_>>().concat();
    let problem = refusal(&format!("section,row,seat,category\n{lines}"));
    assert_eq!((problem.member("line"), problem.member("column")), (Some(&202.into()), Some(&"category".into())));
    let lines = (0..20_000).map(|n| format!("S{n},A,1,C\n")).collect::<Vec<_>>().concat();
    assert_eq!(refusal(&format!("section,row,seat,category\n{lines}")).member("line"), Some(&2_002.into()));
}

#[test]
fn what_is_wrong_is_named_by_its_line() {
    let head = "section,row,seat,x,y,category,attributes,area,capacity\n";
    for (body, line, says) in [
        ("S,A,1,,,A,,,\nS,A,2,,,,,,\n", 3, "category"),
        ("S,A,,,,A,,,\n", 2, "seat"),
        ("S,A,1,1,,A,,,\n", 2, "an x but no y"),
        ("S,A,1,1,1,A,,,\nS,A,2,,,A,,,\n", 3, "every seat"),
        ("S,A,1,one,1,A,,,\n", 2, "not a number"),
        ("S,A,1,1e300,1,A,,,\n", 2, "too far"),
        ("S,A,1,,,A,gold,,\n", 2, "attribute"),
        ("S,A,\"1,,,A,,,\n", 2, "not closed"),
        ("S,A,\"1\"x,,,A,,,\n", 2, "after a closing quote"),
        ("S,A,1,,,A,,,,,x\n", 2, "fields"),
        ("S,A,1,\"10,5,20,A,,,\n", 2, "not closed"),
        ("S,A,1,,,A,для колясок,,\n", 2, "\"для\" is not a known attribute"),
        ("S,A,1,,,A,♿,,\n", 2, "\"♿\" is not a known attribute"),
        (",,,,,A,,Floor,many\n", 2, "number of places"),
        (",,,,,,,Floor,5\n", 2, "category"),
        ("S,,1,,,A,,Floor,5\n", 2, "not both"),
        ("\"S\n2\",A,1,,,A,,,\nS,A,2,,,,,,\n", 4, "category"),
        (",,,,,A,,Floor,100001\n", 2, "more than"),
    ] {
        let problem = refusal(&format!("{head}{body}"));
        assert_eq!(problem.kind(), Kind::InvalidPlan);
        assert_eq!(problem.member("line"), Some(&line.into()), "{body}");
        assert!(problem.says().contains(says), "{body}: {}", problem.says());
    }
    for (text, says) in [
        ("", "empty"),
        ("a,b\n", "Not recognised: \"a\", \"b\"."),
        ("section,section\n", "two columns"),
        ("section,row\n", "must name"),
    ] {
        assert!(refusal(text).says().contains(says), "{text}");
    }
}
