package main

import (
	"bufio"
	"database/sql"
	"fmt"
	"os"
	"time"

	"github.com/go-sql-driver/mysql"
)

// Not every sample uses both imports.
var _, _ = time.Second, mysql.ParseDSN

// SAMPLE

func write(db *sql.DB, request string) error {
	const insert = "INSERT INTO orders (coupon) VALUES (?)"
	if request == "statement" {
		_, err := db.Exec(insert, nil)
		return err
	}
	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := tx.Exec(insert, nil); err != nil {
		return err
	}
	return tx.Commit()
}

func main() {
	db, err := openDB(os.ExpandEnv("app@tcp(127.0.0.1:$DB_PORT)/$DB_NAME"))
	if err != nil {
		panic(err)
	}
	// The driver does not expose its version.
	fmt.Println("go-sql-driver from GOPATH")
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		if err := write(db, requests.Text()); err != nil {
			fmt.Println("error", err)
		} else {
			fmt.Println("ok")
		}
	}
}
